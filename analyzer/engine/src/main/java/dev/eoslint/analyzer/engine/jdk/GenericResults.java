package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Infers the result type of a call on a generic container or supplier from its type arguments:
 * {@code get} on a {@code Map<String, Handler>} returns a {@code Handler}. Calls on that result can
 * then be resolved.
 */
public final class GenericResults {

  private static final Set<String> LOOKUPS =
      Set.of(
          "get", "getOrDefault", "getIfPresent", "remove", "put", "putIfAbsent", "computeIfAbsent");

  private static final Set<String> TAKING =
      Set.of("get", "getObject", "getIfAvailable", "getIfUnique", "join");

  private GenericResults() {}

  /** Returns the type of {@code method}'s result on a {@code receiver}, if its arguments tell. */
  public static Optional<JavaType> of(JavaType receiver, String method) {
    List<JavaType> arguments = receiver.arguments();
    String name = receiver.simpleName();
    if (arguments.size() == 1) {
      JavaType content = arguments.get(0);
      if (LibraryName.VALUE_HOLDER.matches(name)
          && (method.equals("stream") || method.equals("orderedStream"))) {
        return Optional.of(library("java.util.stream.Stream", content));
      }
      return (LibraryName.VALUE_HOLDER.matches(name) || name.equals("List"))
              && TAKING.contains(method)
          ? known(content)
          : Optional.empty();
    } else if (arguments.size() != 2) {
      return Optional.empty();
    } else if (name.equals("Entry") || name.equals("Function")) {
      return method.equals("getKey")
          ? known(arguments.get(0))
          : known(arguments.get(1))
              .filter(any -> method.equals("getValue") || method.equals("apply"));
    } else if (name.equals("ConsumerRecord")) {
      return method.equals("key")
          ? known(arguments.get(0))
          : known(arguments.get(1)).filter(any -> method.equals("value"));
    }
    return isMap(receiver) ? ofMap(arguments.get(0), arguments.get(1), method) : Optional.empty();
  }

  static boolean isMap(JavaType type) {
    return type.arguments().size() == 2 && Guess.MAP_TYPE.matches(type.simpleName());
  }

  private static Optional<JavaType> ofMap(JavaType key, JavaType value, String method) {
    return switch (method) {
      case "values" -> Optional.of(library("java.util.Collection", value));
      case "keySet" -> Optional.of(library("java.util.Set", key));
      case "entrySet" ->
          Optional.of(library("java.util.Set", library("java.util.Map.Entry", key, value)));
      default -> LOOKUPS.contains(method) ? known(value) : Optional.empty();
    };
  }

  /** Neither a type variable nor {@code Object} says anything. */
  private static Optional<JavaType> known(JavaType type) {
    return Optional.of(type)
        .filter(each -> !each.is("java.lang.Object"))
        .filter(each -> each.name().contains(".") || each.symbol().isPresent());
  }

  private static JavaType library(String name, JavaType... arguments) {
    return JavaType.library(name).withArguments(List.of(arguments));
  }
}

package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.StreamsFacts;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.DroppingHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The recoverers to which Spring's exception handlers pass a failed record before they continue.
 *
 * <p>Source: {@code AbstractRecoveringExceptionHandler}, which takes an object, a class or a name.
 */
record Recoverers(StreamsFacts facts, JavaProject project) {

  private static final String PUBLISHING =
      "org.springframework.kafka.listener.DeadLetterPublishingRecoverer";

  /** The key of the recoverer that all releases read for deserialization. */
  private static final String FIRST_KEY = "spring.deserialization.recoverer";

  static boolean knowsType(String name) {
    return name.equals(PUBLISHING) || LibraryName.RECOVERING_HANDLER.matches(name);
  }

  /** Returns the key that a constant of one of the handlers holds. */
  static Optional<String> key(String typeName, String field) {
    Optional<String> stage = LibraryName.RECOVERING_HANDLER.partOf(typeName);
    if (stage.isEmpty()) {
      return Optional.empty();
    }
    String prefix =
        "spring.kafka.streams." + stage.get().toLowerCase(Locale.ROOT) + ".exception.handler.";
    return switch (field) {
      case "KSTREAM_DESERIALIZATION_RECOVERER" -> Optional.of(FIRST_KEY);
      case "RECOVERER" -> Optional.of(prefix + "recoverer");
      case "DLQ_DESTINATION_RESOLVER" -> Optional.of(prefix + "dlq.destination.resolver");
      default -> Optional.empty();
    };
  }

  /** Returns {@code map} with each recoverer by name, and remembers those that keep no record. */
  ConfigMap named(ConfigMap map, Invocation at) {
    ConfigMap named = map;
    for (Map.Entry<String, ConfigMap.Entry> each : map.entries().entrySet()) {
      ConfigMap.Entry entry = each.getValue();
      if (each.getKey().startsWith("spring.") && each.getKey().endsWith(".recoverer")) {
        Optional<String> name = name(entry.value(), at);
        if (name.isPresent()) {
          named =
              named.with(
                  each.getKey(),
                  new ConfigMap.Entry(
                      AbstractValue.known(name.get(), entry.site()),
                      entry.site(),
                      entry.spelling(),
                      entry.conditional(),
                      entry.overridable()));
        }
      }
    }
    return named;
  }

  private Optional<String> name(AbstractValue recoverer, Invocation at) {
    State state = at.state();
    Optional<HeapObject.Closure> closure = state.object(recoverer, HeapObject.Closure.class);
    if (closure.isPresent()) {
      return closure
          .filter(code ->
              code.code() instanceof Expression.Lambda lambda
                  && InertCode.is(lambda.body(), code.in()))
          .map(code -> drops("lambda at " + code.code().site(), code.code().site()));
    }
    Optional<JavaType> type =
        state
            .object(recoverer, HeapObject.LibraryObject.class)
            .map(HeapObject.LibraryObject::type)
            .or(recoverer::typeIfOpaque);
    return state
        .object(recoverer, HeapObject.Instance.class)
        .map(HeapObject.Instance::type)
        .or(() -> recoverer.text().flatMap(name -> project.type(name, at.frame().type().file())))
        .flatMap(this::name)
        .or(() -> type.map(JavaType::name));
  }

  private Optional<String> name(TypeSymbol type) {
    List<Method> accepting =
        type.declaration().methods().stream()
            .filter(method -> method.name().equals("accept"))
            .toList();
    if (accepting.isEmpty()) {
      return Optional.of(PUBLISHING).filter(type.superTypeNames()::contains);
    }
    boolean inert =
        accepting.stream()
            .allMatch(method -> method.body().filter(body -> InertCode.is(body, type)).isPresent());
    return inert
        ? Optional.of(drops(type.qualifiedName(), type.declaration().nameSite()))
        : Optional.empty();
  }

  private String drops(String name, Site code) {
    facts.addDroppingHandler(new DroppingHandler(name, code));
    return name;
  }
}

package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches the callers of a method, by name and from syntax, for one that may hold a Kafka
 * transaction.
 */
final class Callers {
  /** With more callers than these, the question stays open. */
  private static final int MOST_METHODS = 200;

  private Callers() {}

  /**
   * Returns whether a transaction may be open when {@code method} is called, unless all ways to it
   * start at a framework's entry point and begin none.
   */
  static boolean mayBeInTransaction(MethodSymbol method) {
    Set<MethodSymbol> seen = new HashSet<>(Set.of(method));
    Deque<MethodSymbol> waiting = new ArrayDeque<>(seen);
    while (!waiting.isEmpty()) {
      MethodSymbol next = waiting.remove();
      if (seen.size() > MOST_METHODS || (!next.equals(method) && mayBegin(next))) {
        return true;
      } else if (isEntryPoint(next)) {
        continue;
      }
      List<MethodSymbol> callers = callersOf(next);
      if (callers.isEmpty() && !isCalledByLibrary(next)) {
        return true;
      }
      callers.stream().filter(seen::add).forEach(waiting::add);
    }
    return false;
  }

  private static List<MethodSymbol> callersOf(MethodSymbol method) {
    String name = CalledNames.of(method);
    return method
        .owner()
        .possibleUsersOf(
            method.declaration().isConstructor() ? method.owner().declaration().name() : name)
        .filter(user -> !user.equals(method) && CalledNames.in(user.declaration()).contains(name))
        .toList();
  }

  private static boolean isEntryPoint(MethodSymbol method) {
    return method.declaration().isMain()
        || method.declaration().annotations().stream()
            .anyMatch(each -> LibraryName.ENTRY_POINT_ANNOTATION.matches(each.simpleName()));
  }

  /** Returns whether a method overrides one of a library whose name does not suggest Kafka. */
  private static boolean isCalledByLibrary(MethodSymbol method) {
    List<JavaType> parents = method.owner().allSuperTypes().toList();
    return method.declaration().hasAnnotation("Override")
        && parents.stream()
            .allMatch(parent ->
                parent.symbol().isEmpty()
                    && !parent.name().startsWith("java.")
                    && !Guess.KAFKA_NAME.matches(parent.name()));
  }

  private static boolean mayBegin(MethodSymbol method) {
    return Stream.concat(
                method.annotationsWithOwner().map(Annotation::simpleName),
                CalledNames.in(method.declaration()).stream())
            .anyMatch(name ->
                name.contains("Transaction")
                    || name.endsWith("Listener")
                    || name.endsWith("Handler")
                    || name.equals("Incoming"))
        || method.owner().declaration().fields().stream()
            .anyMatch(field -> field.type().simpleName().startsWith("Transaction"));
  }
}

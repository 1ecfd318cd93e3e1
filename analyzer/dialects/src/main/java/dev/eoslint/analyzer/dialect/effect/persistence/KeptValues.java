package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells a field that keeps its value, as in {@code setRating(given == null ? getRating() : given)},
 * from one that gets a value made of its old one.
 */
final class KeptValues {
  /**
   * The columns whose values some path has given to a library, which may have made others of them.
   */
  private final Set<Check> converted = new HashSet<>();

  /** Sees a library call. */
  void observe(Invocation call) {
    if (!LibraryName.COMPARING_METHOD.matches(call.method())) {
      List<AbstractValue> operands =
          Stream.concat(call.receiver().stream(), call.arguments().stream()).toList();
      converted.addAll(Checks.among(Sources.ofAll(operands, call.state()), call.state()));
    }
  }

  /**
   * Returns whether a value can only hold a column as it was read. The result of an operator has no
   * type, and that of a test is a reply.
   */
  boolean isUnchangedIn(AbstractValue value, Check column, State state) {
    return !converted.contains(column)
        && value.alternatives().stream()
            .filter(each -> Checks.among(Sources.of(each, state), state).contains(column))
            .allMatch(each ->
                each.reply().isEmpty()
                    && each.typeIfOpaque()
                        .filter(type -> !type.simpleName().equalsIgnoreCase("boolean"))
                        .isPresent());
  }
}

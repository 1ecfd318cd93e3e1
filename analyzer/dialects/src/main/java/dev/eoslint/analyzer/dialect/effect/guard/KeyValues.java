package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares the values by which code finds rows with those that it stores. */
public final class KeyValues {

  private KeyValues() {}

  /** Returns the test of a column for equality with {@code value}, which it then remembers. */
  public static Criterion bound(Criterion test, AbstractValue value, State state) {
    return test.isOfKey() ? test.against(spellingOf(value, state)) : test;
  }

  /** Returns whether the code gets a stored value in another way than the one that a test has. */
  static boolean differ(Criterion test, AbstractValue stored, State state) {
    return test.variable()
        .flatMap(asked -> spellingOf(stored, state).filter(given -> !given.equals(asked)))
        .isPresent();
  }

  /**
   * Returns whether the value of a unique column may not conflict with the row of an earlier
   * attempt. Nulls never conflict, and a number that is calculated from stored rows may have moved
   * on.
   */
  public static boolean mayNotConflict(AbstractValue value, State state) {
    return value.alternatives().stream().anyMatch(AbstractValue.Null.class::isInstance)
        || mayBeRandom(value.asValue())
        || isCalculated(value, state);
  }

  /** Returns whether arithmetic on stored rows flows into a value. Joining texts is none. */
  private static boolean isCalculated(AbstractValue value, State state) {
    if (value instanceof AbstractValue.Scalar text
        && text.type() == ScalarType.TEXT
        && !text.parts().isEmpty()) {
      return text.parts().stream().anyMatch(part -> isCalculated(part, state));
    }
    return Computed.operandsOf(List.of(value), state).findAny().isPresent();
  }

  /** Returns whether some path gives a value a random part, as when a missing id is replaced. */
  static boolean mayBeRandom(Value value) {
    return switch (value) {
      case Value.Random _ -> true;
      case Value.OneOf choice -> choice.alternatives().stream().anyMatch(KeyValues::mayBeRandom);
      case Value.Composite text -> text.parts().stream().anyMatch(KeyValues::mayBeRandom);
      default -> false;
    };
  }

  /**
   * Returns a text that says how a value is made from constants and the record. A query's answer
   * has none, since it may be the value that the query was asked with.
   */
  private static Optional<String> spellingOf(AbstractValue value, State state) {
    if (ValueOrigins.of(value, state).parts().contains(Origin.STORED)) {
      return Optional.empty();
    } else if (value instanceof AbstractValue.Scalar text
        && !(text.value() instanceof Value.OneOf)
        && !text.parts().isEmpty()) {
      List<Optional<String>> parts =
          text.parts().stream().map(part -> spellingOf(part, state)).toList();
      return parts.contains(Optional.<String>empty())
          ? Optional.empty()
          : Optional.of(parts.stream().flatMap(Optional::stream).collect(Collectors.joining()));
    }
    return StoredConstants.of(value, state)
        .or(value::text)
        .or(() -> value.term().map(Term::text).map("{%s}"::formatted));
  }
}

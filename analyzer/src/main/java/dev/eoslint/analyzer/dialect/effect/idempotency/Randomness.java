package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/** Tells values that are new at each execution. */
public final class Randomness {

  private Randomness() {}

  /** Returns what makes {@code value} new at each execution, for people, if that is certain. */
  public static Optional<String> of(AbstractValue value) {
    return of(value.asValue());
  }

  private static Optional<String> of(Value value) {
    if (value instanceof Value.Random random) {
      return Optional.of(random.evidence());
    } else if (value instanceof Value.Composite composite) {
      return composite.parts().stream().flatMap(part -> of(part).stream()).findFirst();
    } else if (value instanceof Value.OneOf oneOf) {
      return oneOf.alternatives().stream().allMatch(each -> of(each).isPresent())
          ? of(oneOf.alternatives().get(0))
          : Optional.empty();
    }
    return Optional.empty();
  }
}

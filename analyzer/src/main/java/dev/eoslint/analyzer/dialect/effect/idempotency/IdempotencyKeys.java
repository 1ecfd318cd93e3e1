package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;

/** A usable key is the same for a redelivered record and differs between events. */
public final class IdempotencyKeys {

  private IdempotencyKeys() {}

  /** Returns the evidence that a second execution fails the condition on {@code field}. */
  public static IdempotencyEvidence condition(String field, Site site) {
    return new IdempotencyEvidence(
        site,
        "the condition on '%s'".formatted(field),
        true,
        IdempotencyEvidence.Kind.COLUMN_CONDITION);
  }

  /** Judges a key; {@code holder} names its header or field for messages. */
  public static IdempotencyEvidence evidence(String holder, AbstractValue key, Site site) {
    return evidence(holder, key, site, IdempotencyEvidence.Kind.KEY);
  }

  /** Judges a value that works like a key, such as the id of a message. */
  public static IdempotencyEvidence evidence(
      String holder, AbstractValue key, Site site, IdempotencyEvidence.Kind kind) {
    Optional<String> flaw = flaw(key);
    return new IdempotencyEvidence(
        site, flaw.map(text -> holder + " " + text).orElse(holder), flaw.isEmpty(), kind);
  }

  /**
   * Returns why a key is certainly unusable. A value of unknown origin may come from the record.
   */
  public static Optional<String> flaw(AbstractValue key) {
    if (key instanceof AbstractValue.Null) {
      return Optional.of("has no value");
    } else if (key.sources().isEmpty() && isConstant(key.asValue())) {
      return Optional.of("is the same for every record");
    }
    return Randomness.of(key)
        .map(random -> "comes from '%s' and changes on every retry".formatted(random));
  }

  private static boolean isConstant(Value value) {
    if (value instanceof Value.Composite composite) {
      return composite.parts().stream().allMatch(IdempotencyKeys::isConstant);
    } else if (value instanceof Value.OneOf oneOf) {
      return oneOf.alternatives().stream().allMatch(IdempotencyKeys::isConstant);
    }
    return value instanceof Value.Known
        || value instanceof Value.External
        || value instanceof Value.PerInstance;
  }
}

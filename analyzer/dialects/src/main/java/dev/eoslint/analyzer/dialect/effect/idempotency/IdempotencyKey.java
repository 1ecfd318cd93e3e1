package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A value by which the receiver of a call can recognize a repetition.
 *
 * @param holder names its header or field, for messages
 * @param site where it is set
 * @param agreed whether its name or the settings say that the receiver deduplicates on it. Most
 *     request ids only serve tracing
 * @param header the name of its header, if it is in one
 */
public record IdempotencyKey(
    String holder,
    ValueOrigins origins,
    Site site,
    IdempotencyEvidence.Kind kind,
    boolean agreed,
    Optional<String> header) {

  /** Creates a key that is in no HTTP header. */
  public IdempotencyKey(
      String holder,
      ValueOrigins origins,
      Site site,
      IdempotencyEvidence.Kind kind,
      boolean agreed) {
    this(holder, origins, site, kind, agreed, Optional.empty());
  }

  /** Returns a key that {@code call} sets. */
  public static IdempotencyKey of(String holder, AbstractValue value, Invocation call) {
    return new IdempotencyKey(
        holder,
        ValueOrigins.of(value, call.state()),
        call.site(),
        IdempotencyEvidence.Kind.KEY,
        true);
  }

  /** Returns the same key with what is known of its receiver. */
  public IdempotencyKey agreedIf(boolean known) {
    return new IdempotencyKey(holder, origins, site, kind, known, header);
  }

  /** Returns the same key in the header of this name. */
  public IdempotencyKey inHeader(String name) {
    return new IdempotencyKey(holder, origins, site, kind, agreed, Optional.of(name));
  }
}

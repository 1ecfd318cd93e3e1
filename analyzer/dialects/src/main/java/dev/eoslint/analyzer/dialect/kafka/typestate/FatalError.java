package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/**
 * A producer that can only be closed ({@code TransactionManager.State.FATAL_ERROR}).
 *
 * @param call the call that failed
 * @param caught the handler that the failure came to
 * @param abort the abort that failed because of it
 * @param swallowed whether what the abort threw was caught
 * @param fallback the handler whose abort it is that failed, if that handler stands behind one of
 *     {@code ProducerFencedException} alone
 */
public record FatalError(
    Site call,
    Optional<ProducerState.Caught> caught,
    Optional<Site> abort,
    boolean swallowed,
    Optional<Fallback> fallback)
    implements ProducerTypestate {
  public FatalError(Site call) {
    this(call, Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  public FatalError(Site abort, Fallback fallback) {
    this(abort, Optional.empty(), Optional.empty(), false, Optional.of(fallback));
  }

  @Override
  public boolean isUnfinished() {
    return true;
  }

  @Override
  public boolean isBroken() {
    return true;
  }

  @Override
  public Typestate whenPerhapsToldApart() {
    return new ProducerTypestate.Unseen();
  }

  @Override
  public Typestate whenCaught(Handler handler) {
    if (abort.isPresent()) {
      return new FatalError(call, caught, abort, true, fallback);
    } else if (caught.isEmpty() && handler.earlier().contains(KafkaExceptions.FENCED)) {
      // A failed abort or initialization ends up here too, and a second abort is what Kafka's own
      // example does.
      return new ProducerTypestate.Unseen();
    }
    return caught.isPresent()
        ? this
        : new FatalError(
            call, Optional.of(ProducerTypestate.wayInto(handler)), abort, false, fallback);
  }

  @Override
  public Typestate afterOtherMethods() {
    return new ProducerTypestate.Unseen();
  }

  /**
   * A handler that aborts whatever failed.
   *
   * @param handler the handler
   * @param inLoop whether the transaction is begun in a loop
   */
  public record Fallback(ProducerState.Caught handler, boolean inLoop) {}
}

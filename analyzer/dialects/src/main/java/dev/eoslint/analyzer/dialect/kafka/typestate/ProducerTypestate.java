package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * The protocol states of producers.
 *
 * <p>Source: {@code TransactionManager.State}.
 */
public sealed interface ProducerTypestate extends Typestate
    permits InTransaction,
        FatalError,
        ProducerTypestate.Unseen,
        ProducerTypestate.BegunByTask,
        ProducerTypestate.Initialised,
        ProducerTypestate.Created,
        ProducerTypestate.Ready,
        ProducerTypestate.Unanswered,
        ProducerTypestate.Closed {

  @Override
  default boolean isOfClient() {
    return true;
  }

  @Override
  default Typestate afterUnseenUse() {
    return new Unseen();
  }

  /** A producer of which nothing is known. */
  record Unseen() implements ProducerTypestate {}

  /** A producer on which a task, which may or may not have run yet, leaves a transaction open. */
  record BegunByTask(ScopeFact scope) implements ProducerTypestate {
    @Override
    public Typestate afterUnseenUse() {
      return this;
    }
  }

  /** A producer that was initialised before other methods of its owner could be called. */
  record Initialised(Site since) implements ProducerTypestate {}

  /**
   * A producer on which {@code initTransactions} was not called yet.
   *
   * @param perhapsUsed whether other methods of its owner may have been called
   */
  record Created(Site site, boolean perhapsUsed) implements ProducerTypestate {

    @Override
    public Typestate afterOtherMethods() {
      return new Created(site, true);
    }
  }

  /**
   * A producer without an open transaction.
   *
   * @param since the call after which it is so
   * @param by what was called
   * @param caught the handler of a failure that the call stands in
   */
  record Ready(Site since, ProducerCall.Kind by, Optional<ProducerState.Caught> caught)
      implements ProducerTypestate {

    @Override
    public Typestate afterOtherMethods() {
      return by == ProducerCall.Kind.INITIALISE ? new Initialised(since) : new Unseen();
    }

    @Override
    public Optional<Typestate> afterTask(Set<Typestate> before) {
      boolean advanced =
          by == ProducerCall.Kind.INITIALISE
              ? before.stream().allMatch(Created.class::isInstance)
              : InTransaction.isCertain(before);
      return advanced ? Optional.of(afterOtherMethods()) : Optional.empty();
    }
  }

  /**
   * A producer with a commit, abort or initialisation that timed out.
   *
   * @param call the call
   * @param kind what was called
   * @param repeated whether the call stands in a loop of its own
   * @param caught the handler that the failure came to
   */
  record Unanswered(
      Site call, ProducerCall.Kind kind, boolean repeated, Optional<ProducerState.Caught> caught)
      implements ProducerTypestate {
    @Override
    public Typestate whenPerhapsToldApart() {
      return new Unseen();
    }

    @Override
    public Typestate whenCaught(Handler handler) {
      boolean alone = handler.singleCall().equals(Optional.of(call));
      return new Unanswered(call, kind, repeated, Optional.of(wayInto(handler, alone)));
    }

    @Override
    public Typestate afterOtherMethods() {
      return new Unseen();
    }
  }

  /**
   * A producer after {@code close}.
   *
   * @param after the handler that caught the fatal error after which it was closed
   * @param discarded the transaction that the close aborted although no failure was caught
   */
  record Closed(Optional<ProducerState.Caught> after, Optional<ScopeFact> discarded)
      implements ProducerTypestate {
    public static Closed normally() {
      return new Closed(Optional.empty(), Optional.empty());
    }

    @Override
    public boolean isUnusable() {
      return after.isPresent();
    }

    @Override
    public Typestate whenCaught(Handler handler) {
      return discarded.isPresent() ? normally() : this;
    }

    /** Another one may stand in its place. */
    @Override
    public Typestate afterUnseenUse() {
      return normally();
    }

    @Override
    public Typestate afterOtherMethods() {
      return normally();
    }

    /** The way that goes on may be that of another error. */
    @Override
    public Typestate whenPerhapsToldApart() {
      return normally();
    }
  }

  /** Returns the handler that a failure came to, as the model says it. */
  static ProducerState.Caught wayInto(Typestate.Handler handler) {
    return wayInto(handler, handler.singleCall().isPresent());
  }

  private static ProducerState.Caught wayInto(Typestate.Handler handler, boolean onlyCall) {
    return new ProducerState.Caught(
        handler.site(),
        handler.exception(),
        handler.onlyReports(),
        handler.protectedBlock(),
        onlyCall && handler.earlier().stream().noneMatch(KafkaExceptions::isLate),
        handler.leftOut(),
        KafkaExceptions.areAllFatal(handler.exceptions()));
  }
}

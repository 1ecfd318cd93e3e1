package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A producer in a transaction ({@code TransactionManager.State.IN_TRANSACTION}).
 *
 * @param scope the transaction
 * @param loops the loops around its begin
 * @param detachments on which thread it was begun
 * @param conditional whether a condition inside the innermost of the loops decides on the begin,
 *     and the sources commit somewhere
 * @param locks the locks that were held at the begin
 * @param failed the call that failed on the way here
 * @param caught the handler that the failure came to
 * @param behindFenced whether that handler stands behind one of {@code ProducerFencedException},
 *     and no handler before it names another fatal error
 * @param thrown whether an exception that the application itself raised is propagating
 */
public record InTransaction(
    ScopeFact scope,
    List<Site> loops,
    int detachments,
    boolean conditional,
    List<Frame.Lock> locks,
    Optional<Site> failed,
    Optional<ProducerState.Caught> caught,
    boolean behindFenced,
    boolean thrown)
    implements ProducerTypestate {

  private InTransaction with(
      Optional<Site> failure, Optional<ProducerState.Caught> handler, boolean afterFenced) {
    return new InTransaction(
        scope, loops, detachments, conditional, locks, failure, handler, afterFenced, false);
  }

  public InTransaction whenFailed(Site call) {
    return with(Optional.of(call), caught, behindFenced);
  }

  public InTransaction recovered() {
    return with(Optional.empty(), Optional.empty(), false);
  }

  /**
   * Returns whether it goes on to take the records that {@code consumer} polls in {@code frame}.
   */
  public boolean isFilledBy(int consumer, Frame frame) {
    return caught.isEmpty()
        && failed.isEmpty()
        && detachments == frame.detachments()
        && scope.possibleConsumers().contains(consumer);
  }

  /** Returns whether a transaction is open in all of {@code possible}. */
  public static boolean isCertain(Set<Typestate> possible) {
    return possible.stream().allMatch(InTransaction.class::isInstance);
  }

  /** Returns whether it is only open behind a handler, of all ways that {@code possible} tells. */
  public boolean isOnlyAfterFailureIn(Set<Typestate> possible) {
    return caught.isPresent()
        && possible.stream()
            .noneMatch(other ->
                other instanceof InTransaction open
                    && open.caught.isEmpty()
                    && open.scope.begin().equals(scope.begin()));
  }

  @Override
  public boolean isUnfinished() {
    return true;
  }

  @Override
  public Typestate whenCaught(Handler handler) {
    if (KafkaExceptions.isFatal(handler.exception())) {
      return new FatalError(
          failed.orElse(handler.site()),
          Optional.of(ProducerTypestate.wayInto(handler)),
          Optional.empty(),
          false,
          Optional.empty());
    }
    return with(
        failed,
        Optional.of(ProducerTypestate.wayInto(handler)),
        KafkaExceptions.isFallbackOfFencing(handler));
  }

  /** A failure that the code looks at may be handled as it should. */
  @Override
  public Typestate whenPerhapsToldApart() {
    if (caught.isEmpty()) {
      return this;
    }
    return new InTransaction(
        scope, loops, detachments, true, locks, Optional.empty(), Optional.empty(), false, false);
  }

  @Override
  public Typestate whenTypeTested() {
    return behindFenced ? with(failed, caught, false) : this;
  }

  @Override
  public Typestate whenPerhapsCaught(Handler handler) {
    return KafkaExceptions.isFatal(handler.exception()) ? whenCaught(handler) : afterUnseenUse();
  }

  @Override
  public Typestate afterOtherMethods() {
    return new ProducerTypestate.Unseen();
  }

  @Override
  public Typestate whenThrown() {
    return failed.isEmpty() && caught.isEmpty()
        ? new InTransaction(
            scope, loops, detachments, conditional, locks, failed, caught, false, true)
        : this;
  }

  @Override
  public Optional<Typestate> afterTask(Set<Typestate> before) {
    boolean begunByTask = before.stream().noneMatch(InTransaction.class::isInstance);
    boolean commitsItself =
        scope.ends().stream().anyMatch(end -> end.outcome() == TransactionEnd.Outcome.COMMITTED);
    return begunByTask && !commitsItself
        ? Optional.of(new ProducerTypestate.BegunByTask(scope))
        : Optional.empty();
  }
}

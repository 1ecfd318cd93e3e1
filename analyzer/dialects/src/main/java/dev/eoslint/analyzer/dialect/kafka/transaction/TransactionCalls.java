package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.consumer.Rounds;
import dev.eoslint.analyzer.dialect.kafka.producer.ShortLivedProducers;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.dialect.kafka.typestate.TransactionClock;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** What begins and ends transactions. */
public record TransactionCalls(FactCollector facts) {

  public void begin(int producer, Invocation invocation) {
    Frame frame = invocation.frame();
    State state = invocation.state();
    noteAbandoned(producer, invocation);
    new ShortLivedProducers(facts).note(producer, invocation);
    if (frame.locks().isEmpty()) {
      new ConcurrentBegins(facts).note(invocation.site(), producer, invocation);
    }
    ScopeFact scope =
        new ScopeFact(
            invocation.site(),
            TransactionScope.Kind.PRODUCER_CALLS,
            frame.path(),
            facts.client(producer));
    scope.begunUnder(frame.conditions());
    if (LazyBegins.isOne(invocation.site(), frame)) {
      scope.markBegunLazily();
    }
    if (FlagDefaults.areOverridden(state)) {
      scope.markOffByDefault();
    }
    facts.addScope(scope);
    if (CommitLimits.needsNoCollection(invocation)) {
      facts.protocol().addBegunWithLess(scope.begin());
    }
    TransactionClock.set(scope, state);
    state.setStatus(
        producer,
        new InTransaction(
            scope,
            frame.loops(),
            frame.detachments(),
            frame.isConditionalInLoop()
                && frame.type().project().mentions(ProducerCall.Kind.COMMIT.method()),
            frame.locks(),
            Optional.empty(),
            Optional.empty(),
            false,
            false));
    Witnesses.establish(producer, state, frame);
  }

  /** Where a transaction is left open, the next begin fails. */
  private static void noteAbandoned(int producer, Invocation next) {
    Sightings sightings = Sightings.before(next, producer);
    boolean certain = InTransaction.isCertain(next.state().statuses(producer));
    for (InTransaction open : next.state().statuses(producer, InTransaction.class)) {
      if (sightings.isLeftOpen(open)) {
        Optional<Site> site = Optional.of(certain ? placeOf(next, open) : next.site());
        open.scope()
            .endsWith(
                new TransactionEnd(
                    Outcome.BEGUN_AGAIN,
                    site,
                    open.caught(),
                    false,
                    true,
                    sightings.of(open).proof(),
                    /* calledAgain= */ false));
      }
    }
  }

  /** Where one method begins both transactions, they differ in who calls it. */
  private static Site placeOf(Invocation begin, InTransaction earlier) {
    return begin.site().equals(earlier.scope().begin())
        ? earlier.scope().pathFrom(begin.frame().path()).stream()
            .findFirst()
            .map(CallStep::site)
            .orElse(begin.site())
        : begin.site();
  }

  public void commit(int producer, Invocation invocation) {
    State state = invocation.state();
    for (Typestate status : state.statuses(producer)) {
      if (status instanceof InTransaction open) {
        if (isReleased(open.locks(), invocation.frame().locks())) {
          new ConcurrentBegins(facts).note(open.scope().begin(), producer, invocation);
        }
        CommitLimits.note(open.scope(), invocation);
        open.scope().endsWith(end(Outcome.COMMITTED, open, invocation.site()));
        open.scope().committedUnder(invocation.frame().conditions());
        open.scope().committedIn(invocation.frame().loops());
        open.scope()
            .consumers()
            .forEach(consumer -> Rounds.change(consumer, state, Round::succeeded));
      } else if (status instanceof ProducerTypestate.Unanswered) {
        Rounds.succeed(facts.client(producer), state);
      }
    }
    complete(producer, ProducerCall.Kind.COMMIT, invocation);
    Witnesses.establish(producer, state, invocation.frame());
  }

  /** A lock that is taken anew for the commit was free in between. */
  private static boolean isReleased(List<Frame.Lock> atBegin, List<Frame.Lock> now) {
    return !atBegin.isEmpty() && atBegin.stream().noneMatch(now::contains);
  }

  public void abort(int producer, Invocation invocation) {
    State state = invocation.state();
    for (InTransaction open : state.statuses(producer, InTransaction.class)) {
      open.scope().endsWith(end(Outcome.ABORTED, open, invocation.site()));
      if (open.caught().isEmpty()) {
        open.scope().markEnding(ScopeFact.Ending.WITHOUT_COUNT);
      }

      UnaryOperator<Round> change = isAfterFailedOffsets(open) ? Round::setBack : Round::abort;
      Rounds.processedIn(open, state).forEach(consumer -> Rounds.change(consumer, state, change));
    }
    complete(producer, ProducerCall.Kind.ABORT, invocation);
    Witnesses.establish(producer, state, invocation.frame());
  }

  /** A consumer that lost its partitions starts anew from the committed offsets by itself. */
  private static boolean isAfterFailedOffsets(InTransaction open) {
    return open.caught()
        .map(ProducerState.Caught::exception)
        .filter(KafkaExceptions.COMMIT_FAILED::equals)
        .isPresent();
  }

  public void closes(InTransaction open, Site site, State state) {
    open.scope().consumers().forEach(consumer -> Rounds.change(consumer, state, Round::closed));
    open.scope().endsWith(end(Outcome.CLOSED, open, site));
  }

  private static TransactionEnd end(Outcome outcome, InTransaction open, Site site) {
    return new TransactionEnd(outcome, Optional.of(site), open.caught(), false, false);
  }

  /** The call never returns when the producer failed for good. */
  private static void complete(int producer, ProducerCall.Kind kind, Invocation invocation) {
    State state = invocation.state();
    if (state.statuses(producer).isEmpty()) {
      state.setStatus(
          producer, new ProducerTypestate.Ready(invocation.site(), kind, Optional.empty()));
      return;
    }
    for (Typestate status : state.statuses(producer)) {
      if (status instanceof ProducerTypestate.BegunByTask begun
          && !invocation.frame().handlesException()) {
        begun.scope().leaveToCallback();
      }
    }
    boolean possible =
        state.moveStatuses(
            producer,
            status ->
                status instanceof FatalError
                    ? Optional.empty()
                    : Optional.of(
                        new ProducerTypestate.Ready(invocation.site(), kind, handlerOf(status))));
    if (!possible) {
      state.markUnreachable();
    }
  }

  private static Optional<ProducerState.Caught> handlerOf(Typestate status) {
    return status instanceof InTransaction open ? open.caught() : Optional.empty();
  }
}

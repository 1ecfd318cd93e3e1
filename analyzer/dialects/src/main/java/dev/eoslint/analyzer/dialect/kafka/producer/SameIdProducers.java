package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.ThreadOverlap;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.HeldLock;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Proof;
import java.util.Set;

/**
 * Proves that two producers with the same {@code transactional.id} fence each other: one is used
 * after a later one was initialized. A producer that is merely left unclosed loses nothing when it
 * is fenced.
 *
 * <p>Source: KIP-98.
 */
public record SameIdProducers(FactCollector facts) {
  /**
   * Returns whether the tasks that each make this call are proven to overlap there. In a handler,
   * that would take a failure in each of them.
   */
  static boolean runsAtOnce(Invocation call) {
    Frame frame = call.frame();
    return !frame.isStartup()
        && !frame.handlesException()
        && !frame.isPerhapsRun()
        && !frame.isConditionalInLoop()
        && frame.locks().isEmpty()
        && call.state().allStatuses(HeldLock.class).isEmpty()
        && ThreadOverlap.ofTasks(call.site(), frame);
  }

  /** Looks at a call of the protocol on {@code producer}. */
  public void used(int producer, Invocation call) {
    if (isInUse(producer, call)) {
      ProducerCreation.sameIdProducersOf(producer, call.state()).stream()
          .filter(sameId -> sameId > producer && exists(sameId, call) && isInUse(sameId, call))
          .flatMap(sameId -> facts.client(sameId).stream())
          .forEach(ClientFact::proveCopies);
    }
  }

  /**
   * A producer that waits in a pool, or has a transaction open, is still needed. So are those that
   * a loop has made for tasks that run at once.
   */
  public void initializes(int producer, Invocation call) {
    boolean fences =
        ProducerCreation.sameIdProducersOf(producer, call.state()).stream()
            .filter(sameId -> sameId < producer)
            .filter(sameId -> hasWorkAhead(sameId, call.state()))
            .anyMatch(sameId -> isProven(sameId, call));
    boolean onePerTask =
        call.frame().repeatedElsewhere()
            && call.state().attribute(producer, ProducerCreation.LOOP).isPresent()
            && runsAtOnce(call);
    if ((fences || onePerTask) && exists(producer, call)) {
      facts.client(producer).ifPresent(ClientFact::proveCopies);
    }
  }

  /** Outside a pool, the new producer may replace the idle one. */
  private static boolean hasWorkAhead(int producer, State state) {
    boolean pooled =
        state.objectIds().stream()
            .flatMap(id -> state.object(id, HeapObject.Sequence.class).stream())
            .flatMap(pool -> pool.elements().stream())
            .anyMatch(element -> Sources.reachable(element, state).contains(producer));
    return state.statuses(producer).stream()
        .allMatch(status ->
            status instanceof ProducerTypestate.Ready ready
                ? pooled && ready.by() == ProducerCall.Kind.INITIALISE
                : status instanceof InTransaction open
                    && open.caught().isEmpty()
                    && state.isReferenced(producer));
  }

  /** One that is made on demand, or to recover, may stand for the other or replace it. */
  private boolean exists(int sameId, Invocation call) {
    return facts
        .creation(sameId)
        .filter(made -> !made.isPerhapsRun() && !made.handlesException())
        .map(Frame::conditions)
        .filter(call.frame().conditions()::containsAll)
        .isPresent();
  }

  private static boolean isInUse(int producer, Invocation call) {
    State state = call.state();
    Set<Typestate> statuses = state.statuses(producer);
    Sightings sightings = Sightings.before(call, producer);
    return statuses.stream().allMatch(SameIdProducers::isInitialized)
        && statuses.stream()
            .anyMatch(status -> sightings.of(status).withKnownStart().proof() == Proof.COMPLETE);
  }

  private static boolean isInitialized(Typestate status) {
    return status instanceof ProducerTypestate.Ready
        || status instanceof ProducerTypestate.Initialised
        || status instanceof InTransaction;
  }

  /** The other may be a stand-in, unless this thread has made it. */
  private static boolean isProven(int producer, Invocation call) {
    Sightings sightings = Sightings.before(call, producer);
    return call.state().statuses(producer).stream()
        .anyMatch(status -> sightings.of(status).proof().isComplete());
  }
}

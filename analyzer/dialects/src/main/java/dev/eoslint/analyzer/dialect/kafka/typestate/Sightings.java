package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.engine.witness.Origin;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * What the witnesses prove of the states of a producer at one place.
 *
 * @param call the call at that place; absent at the end of an execution
 */
public record Sightings(int producer, Optional<Site> call, State state, Frame frame) {
  public static Sightings before(Invocation call, int producer) {
    return new Sightings(producer, Optional.of(call.site()), call.state(), call.frame());
  }

  public static Sightings atEnd(int producer, State state, Frame frame) {
    return new Sightings(producer, Optional.empty(), state, frame);
  }

  public Sighting of(Typestate status) {
    Sighting seen = Witnesses.of(producer, status, call, state, frame);
    if (status instanceof FatalError || status instanceof ProducerTypestate.Unanswered) {
      // The failure sets this state, whatever came before.
      return seen.withKnownStart();
    }
    return isSetByUnseenCode(status, seen) ? seen.withUnknownStart() : seen;
  }

  /**
   * Outside the main thread, a method that creates a producer on first use need not be the first
   * one that is called.
   */
  private boolean isSetByUnseenCode(Typestate status, Sighting seen) {
    boolean fresh =
        status instanceof ProducerTypestate.Created
            || (status instanceof ProducerTypestate.Ready ready
                && ready.by() == ProducerCall.Kind.INITIALISE
                && !seen.straight());
    return status instanceof ProducerTypestate.Unseen
        || status instanceof ProducerTypestate.BegunByTask
        || (fresh
            && !frame.isStartup()
            && !Origin.isOnMainThread(frame)
            && Sources.isHeld(producer, state));
  }

  /**
   * Returns whether there is evidence that a transaction is left open here: it is proven, or it is
   * open on all paths, after a failure alone, or although no condition decides on its begin alone.
   */
  public boolean isLeftOpen(InTransaction open) {
    Set<Typestate> possible = state.statuses(producer);
    return InTransaction.isCertain(possible)
        || !open.conditional()
        || open.scope().isCommittedInSameBranch()
        || open.isOnlyAfterFailureIn(possible)
        || of(open).proof().isComplete();
  }
}

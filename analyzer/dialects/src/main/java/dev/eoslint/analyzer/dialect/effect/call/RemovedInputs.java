package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.FailureDomain;
import java.util.Set;

/**
 * Finds a run that removes a file or object after a call that needs one. Its retry may fail at that
 * call, so the removal is not safe to repeat. The names are not compared, since the two calls
 * seldom get them in the same form.
 */
public final class RemovedInputs {
  private static final Set<FailureDomain> DOMAINS =
      Set.of(FailureDomain.OBJECT_STORE, FailureDomain.FILE_SYSTEM);

  private record Needed(Store store) implements PathFact {}

  private record Stored(Store store) implements PathFact {}

  private RemovedInputs() {}

  /** Notes that the run has made a file or object, which a retry makes again. */
  public static void noteMade(Store store, State state) {
    state.addFact(new Stored(store));
  }

  /** Notes what a call needs or stores, and returns its write; undecided if it removes an input. */
  static WriteDescription applyTo(
      WriteDescription write, Draft draft, Store store, Invocation call) {
    if (store.domain().filter(DOMAINS::contains).isEmpty()) {
      return write;
    }
    State state = call.state();
    if (draft.has(Draft.Mark.NEEDS) && isInput(store, call)) {
      state.addFact(new Needed(store));
    }
    if (!draft.has(Draft.Mark.REMOVES)) {
      if (write.operation() != WriteOperation.READ) {
        noteMade(store, state);
      }
      return write;
    }
    return state.allStatuses(Needed.class).contains(new Needed(store))
            && WriteJudge.judge(write).repetition() == Repetition.SAME_END_STATE
        ? WriteDescription.unknown(Basis.REMOVED_INPUT)
        : write;
  }

  /** Returns whether the run has neither made nor tested for what a call needs. */
  private static boolean isInput(Store store, Invocation call) {
    return !call.state().allStatuses(Stored.class).contains(new Stored(store))
        && !Checks.followsCheckOf(store, call);
  }
}

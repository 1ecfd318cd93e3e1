package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.state.HeapChange;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.TargetChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recorded effect of one interpreted method call: its inputs, heap changes, result and
 * exceptions. {@link CallSummaries} replays it for a later call with equivalent inputs.
 *
 * @param frame the frame in which the method ran
 * @param inputs the arguments and the receiver
 * @param change what it did to the heap; absent if it never returns
 * @param thrown the state that each exception leaves it in
 */
record CallSummary(
    Surroundings surroundings,
    Frame frame,
    Relevance.Reach reach,
    List<AbstractValue> inputs,
    State before,
    State after,
    Optional<HeapChange> change,
    AbstractValue result,
    Map<Thrown, State> thrown) {

  /** The context of a call that decides to which transaction or pipeline its actions belong. */
  record Surroundings(
      List<Frame.EnclosingScope> scopes,
      int detachments,
      boolean inHandler,
      boolean keepsExceptions,
      Set<Integer> watchers,
      Map<Integer, Set<Typestate>> unfinished) {

    static Surroundings of(ExecutionContext at) {
      Frame frame = at.frame();
      return new Surroundings(
          frame.frameworkScopes(),
          frame.detachments(),
          frame.handlesException(),
          at.exits().keepsExceptions(at.state()),
          at.state().protocol().idsOf(status -> status.watches(frame)),
          unfinishedIn(at.state()));
    }
  }

  private static Map<Integer, Set<Typestate>> unfinishedIn(State state) {
    return state.protocol().idsOf(Typestate::isUnfinished).stream()
        .collect(Collectors.toMap(id -> id, state::statuses));
  }

  /** Dialects have to see each step of a transaction, and each client or future handed out. */
  boolean isRepeatable() {
    return (reach != Relevance.Reach.CLIENT
            || Stream.concat(Stream.of(after).filter(State::isReachable), thrown.values().stream())
                .allMatch(end -> unfinishedIn(end).equals(surroundings.unfinished())))
        && change.stream()
            .flatMap(made -> made.footprint(result).stream())
            .allMatch(id -> before.object(id).isPresent() || after.statuses(id).isEmpty());
  }

  /**
   * Returns whether a call in {@code other} surroundings and {@code there} belongs where this did.
   * The actions of a guessed run keep their mark, so they cannot stand for those of a certain one.
   */
  boolean fits(Surroundings other, Frame there, State state) {
    return before.isOfSameExecution(state)
        && (reach == Relevance.Reach.NOTHING
            ? surroundings.keepsExceptions() || !other.keepsExceptions()
            : surroundings.equals(other)
                && (!TargetChoice.isGuessed(frame.path()) || TargetChoice.isGuessed(there.path())))
        && (reach != Relevance.Reach.CLIENT || frame.loops().equals(there.loops()));
  }

  /** Returns whether the fields that it took to be true or false are so in {@code state} too. */
  boolean hasAssumptionsOf(State state) {
    return before.protocol().assumptions().entrySet().stream()
        .filter(assumed -> !assumed.getKey().local())
        .allMatch(assumed ->
            state.protocol().assumed(assumed.getKey()).equals(Optional.of(assumed.getValue())));
  }

  /** Does what the run did, to the {@code counterparts} of its inputs; returns its result. */
  AbstractValue replay(Map<Integer, Integer> counterparts, ExecutionContext at) {
    State state = at.state();
    CallResults.forget(state);
    State failing = state.fork();
    AbstractValue replayed =
        change
            .map(made -> made.applyTo(state, result, counterparts))
            .orElseGet(AbstractValue::opaque);
    if (!thrown.isEmpty()) {
      failing.joinWith(state);
    }
    thrown.forEach((kind, end) -> at.exits().throwsFrom(kind, movedLike(end, failing.fork())));
    if (change.isEmpty()) {
      state.markUnreachable();
    } else {
      state.become(movedLike(after, state));
    }
    return replayed;
  }

  private State movedLike(State end, State state) {
    Set<Integer> followed =
        reach == Relevance.Reach.CLIENT
            ? before.objectsWithStatus()
            : surroundings.unfinished().keySet();
    for (int id : followed) {
      if (before.statuses(id).equals(end.statuses(id))) {
        continue;
      }
      if (before.statuses(id).equals(state.statuses(id))) {
        state.setStatuses(id, end.statuses(id));
      } else {
        state.changeStatuses(id, Typestate::afterUnseenUse);
      }
    }
    return state;
  }
}

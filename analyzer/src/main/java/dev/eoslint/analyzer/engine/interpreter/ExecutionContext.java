package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where execution stands.
 *
 * @param state what is known here; changed in place
 * @param frame the code that runs
 * @param exits where execution leaves to
 */
record ExecutionContext(State state, Frame frame, Exits exits) {

  ExecutionContext with(State other) {
    return new ExecutionContext(other, frame, exits);
  }

  ExecutionContext with(Frame other) {
    return new ExecutionContext(state, other, exits);
  }

  ExecutionContext with(Exits other) {
    return new ExecutionContext(state, frame, other);
  }

  /** Goes on where {@code states} meet; returns whether there is any. */
  boolean goOn(List<State> states) {
    List<State> reachable = new ArrayList<>(states);
    reachable.removeIf(each -> !each.isReachable());
    Optional<State> joined = State.meeting(reachable);
    joined.ifPresent(state::become);
    return joined.isPresent();
  }
}

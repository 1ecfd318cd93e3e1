package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The context in which the interpreter executes a statement or expression, passed to nearly every
 * method as {@code at}.
 *
 * @param state the abstract state of the current path; changed in place
 * @param frame the current method, call stack and enclosing scopes
 * @param exits collects the states that leave by a jump or an exception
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

  /**
   * Makes the current state the join of the reachable {@code states}; returns whether there are
   * any.
   */
  boolean goOn(List<State> states) {
    List<State> reachable = new ArrayList<>(states);
    reachable.removeIf(each -> !each.isReachable());
    Optional<State> joined = State.meeting(reachable);
    joined.ifPresent(state::become);
    return joined.isPresent();
  }
}

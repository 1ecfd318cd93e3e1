package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reports to the library models each abstract state in which an entry point or a task on another
 * thread ends, normally or by an exception. A model can then detect, for example, a transaction
 * that is left open.
 */
record ExecutionEndNotifier(Interpreter interpreter) {

  void ended(State normal, Exits exits, Frame frame) {
    ended(normal, exits, frame, UnaryOperator.identity());
  }

  private void ended(State normal, Exits exits, Frame frame, UnaryOperator<State> view) {
    if (interpreter.budget().isSpent()) {
      // The code that would have gone on from these states did not run.
      return;
    }
    for (LibrarySemantics each : interpreter.semantics().parts()) {
      if (normal.isReachable()) {
        each.executionEnds(view.apply(normal), Optional.empty(), frame);
      }
      exits
          .thrown()
          .forEach((thrown, state) ->
              each.executionEnds(view.apply(state), Optional.of(thrown.type()), frame));
    }
  }

  /**
   * A bean is constructed where it is first used, which can be inside a transaction, and the tasks
   * that it starts do not leave that one open.
   */
  void taskEnded(ExecutionContext starter, State normal, Exits exits, Frame frame) {
    boolean foreign = starter.frame().isStartup() && starter.state().isUnfinished();
    ended(normal, exits, frame, end -> foreign ? withoutUnfinished(starter.state(), end) : end);
  }

  private static State withoutUnfinished(State before, State end) {
    State own = end.fork();
    before.objectsWithStatus().stream()
        .filter(id -> before.statuses(id).stream().anyMatch(Typestate::isUnfinished))
        .forEach(id -> own.setStatuses(id, Set.of()));
    return own;
  }
}

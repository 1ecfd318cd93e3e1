package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StaticHolders;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.ArrayList;
import java.util.List;

/**
 * Treats the loading of a properties file as successful, even on the path through its {@code catch}
 * block. Java demands a handler around {@code props.load(in)}, and many only log. A Kafka client is
 * still judged by the settings that it is meant to get.
 */
final class CaughtLoadFailures {

  private CaughtLoadFailures() {}

  /**
   * Gives the settings that the body of {@code attempt} has made to the paths on which it fails.
   */
  static void assumeSuccess(
      Statement.Try attempt, List<State> ends, Exits exits, ExecutionContext at) {
    if (attempt.handlers().isEmpty()
        || at.state().watches(at.frame())
        || TreeWalk.find(Expression.Call.class, attempt.body())
            .map(Expression.Call::name)
            .noneMatch(Guess.PROPERTIES_LOADER::matches)) {
      return;
    }
    List<State> successes = new ArrayList<>(ends);
    exits.changeJumps(successes::add);
    if (!successes.isEmpty()) {
      exits.changeThrown(failed -> adopt(successes.get(0), failed, at.frame()));
    }
  }

  /** A static block copies what it has loaded into the fields of its class. */
  private static void adopt(State loaded, State failed, Frame frame) {
    failed.adoptSettings(loaded, /* certain= */ true);
    StaticHolders.known(frame.type(), loaded)
        .filter(any -> frame.isStartup())
        .ifPresent(id -> loaded.object(id).ifPresent(fields -> failed.update(id, fields)));
  }
}

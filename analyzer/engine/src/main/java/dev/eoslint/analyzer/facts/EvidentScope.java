package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * Code that is in a Kafka transaction by its syntax, while the interpreter sees none open.
 *
 * @param transaction what its actions are added to
 * @param path the calls that lead to its method
 */
public record EvidentScope(Transaction transaction, List<CallStep> path)
    implements Frame.WatchedScope {
  /** The transaction that the syntax shows. */
  public interface Transaction {
    /** Returns whether no fact refutes it. Only ask when all code has run. */
    boolean stands();

    void add(Effect effect);

    /** Returns its begin, or the send that needs it. */
    Site site();
  }

  /** Adds an effect to such a transaction around it, and returns whether there is one. */
  public static boolean take(Action action, Frame frame) {
    EvidentScope scope = frame.innermost(EvidentScope.class).orElse(null);
    if (scope == null
        || frame.isIn(ScopeFact.class)
        || !(action instanceof Effect)
        || !scope.transaction.stands()) {
      return false;
    }
    scope.transaction.add(
        (Effect) Actions.withPath(action, Actions.pathBetween(scope.path, frame.path())));
    return true;
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Set;

/**
 * Adds the exceptional paths for exceptions that the JVM itself throws, as for a null dereference,
 * a bad cast or a division by zero, so that the enclosing {@code catch} blocks are analyzed.
 */
final class ImplicitExceptions {
  private ImplicitExceptions() {}

  /**
   * Lets the handlers around see the current state. Where a client is in use, only a handler that
   * names the exception does: a cast behind a commit must not look like a reason to abort.
   */
  static void mayThrow(String simpleName, ExecutionContext at) {
    Set<String> handled = at.frame().handled();
    if (!handled.isEmpty()
        && (handled.contains("java.lang." + simpleName) || !hasClient(at.state()))) {
      at.exits().throwsFrom(Thrown.UNCHECKED, at.state());
    }
  }

  static void mayFailToClose(ExecutionContext at) {
    mayThrow("IllegalStateException", at);
  }

  /**
   * Returns whether a handler runs although nothing is seen to leave its {@code try}: any unboxing
   * can throw, and a checked exception passes an inner handler that seems to catch all.
   */
  static boolean reach(String handled, State state) {
    return handled.equals("java.lang.NullPointerException")
        || (handled.startsWith("java.") && !handled.startsWith("java.lang.") && !hasClient(state));
  }

  private static boolean hasClient(State state) {
    return state.protocol().hasClient();
  }
}

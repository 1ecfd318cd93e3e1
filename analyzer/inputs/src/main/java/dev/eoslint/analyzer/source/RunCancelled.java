package dev.eoslint.analyzer.source;

import java.util.concurrent.CancellationException;

/** Ends a cancelled run. Code that survives faults must pass it on, or half a result is kept. */
public final class RunCancelled extends CancellationException {
  private static final long serialVersionUID = 1L;

  RunCancelled() {}
}

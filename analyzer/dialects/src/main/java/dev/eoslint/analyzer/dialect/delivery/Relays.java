package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.TracedStep;
import java.util.Collections;

/** Recognizes the jobs that send the rows of a table, as the relay of an outbox does. */
public final class Relays {
  private Relays() {}

  /**
   * A job without parameters can only get what it sends from the rows that it reads. It finds an
   * unmarked row again, so sending before the commit is right for it.
   */
  public static boolean isRelay(TracedStep send) {
    Frame frame = send.frame();
    boolean overRows =
        frame.iterations().stream()
            .anyMatch(loop -> !Collections.disjoint(loop.sources(), send.queries()));
    return frame.entered().stream()
        .filter(method ->
            method.declaration().parameters().isEmpty() && Handlers.threads(method).isEmpty())
        .anyMatch(job ->
            overRows
                || (Handlers.isOne(job)
                    && (!send.queries().isEmpty() || !frame.loops().isEmpty())));
  }
}

package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/** Where a chain that nobody waits for leaves the thread of its subscriber. */
final class Departure {

  private final Trace trace;
  private final boolean possible;
  private Optional<Fork> fork = Optional.empty();
  private int detachments;

  /**
   * Creates the departure of a chain that has just been subscribed to.
   *
   * @param possible whether the subscriber goes on without the chain
   */
  Departure(Trace trace, boolean possible) {
    this.trace = trace;
    this.possible = possible;
  }

  /** Says that the chain waits at {@code site} and goes on as a task of another thread. */
  void toTask(Site site, Frame frame) {
    to(new Fork(site, Fork.Kind.TASK, Set.of()), frame);
  }

  /** Says what the chain goes on in. Only the first place counts. */
  void to(Fork other, Frame frame) {
    if (possible && fork.isEmpty()) {
      fork = Optional.of(other);
      detachments = frame.detachments();
      trace.startedBy(detachments + 1, fork);
    }
  }

  /** Returns {@code frame} on the thread that the chain runs on by now. */
  Frame current(Frame frame) {
    if (fork.isEmpty() || detachments != frame.detachments()) {
      return frame;
    }
    trace.startedBy(detachments + 1, fork);
    return frame.elsewhere().inScopesOf(frame, Frame.ExceptionHandler.class);
  }
}

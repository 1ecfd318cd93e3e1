package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Step;
import dev.eoslint.analyzer.facts.Trace;
import java.util.stream.Stream;

/** Tells what an execution does with the future of a send or task. */
record Confirmations(Trace trace) {

  /** Returns the calls that may wait for {@code send}: all later ones but those for other sends. */
  Stream<Step> waitsFor(Step send) {
    return trace
        .steps(Operation.Basic.WAIT)
        .filter(wait -> wait.follows(send))
        .filter(
            wait ->
                wait.sources().contains(send.id())
                    || !trace.has(other -> other.isSend() && wait.sources().contains(other.id())));
  }

  /** Returns whether nothing waits for {@code send} and no callback does more than log. */
  boolean isIgnored(Step send) {
    return Producers.isManaged(send)
        && waitsFor(send).findAny().isEmpty()
        && !trace.has(
            step -> step.fork().filter(fork -> fork.sources().contains(send.id())).isPresent());
  }
}

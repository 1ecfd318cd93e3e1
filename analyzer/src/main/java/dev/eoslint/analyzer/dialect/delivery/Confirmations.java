package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Step;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.ir.Statement;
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

  /** Returns whether {@code next} runs even if the wait for {@code send} has thrown. */
  boolean runsAfterFailure(Step next, Step send) {
    return waitsFor(send)
        .filter(wait -> wait.sources().contains(send.id()))
        .flatMap(wait -> new FailurePath(wait).swallowed().stream())
        .filter(swallow -> !next.isWithin(swallow.attempt().body().site()))
        .anyMatch(
            swallow ->
                swallow.handler().body().statements().stream()
                    .allMatch(Statement.ExpressionStatement.class::isInstance));
  }

  /** A task runs on a copy of the state, so that only the ids tell what comes after it. */
  boolean isAwaited(Step task) {
    return trace
        .steps(Operation.Basic.WAIT)
        .anyMatch(wait -> wait.isSynchronous() && wait.id() > task.id());
  }
}

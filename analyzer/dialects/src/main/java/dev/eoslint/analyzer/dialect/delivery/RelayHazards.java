package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.checker.program.Step.Write;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.LibraryCalls;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.SplitWrite;
import dev.eoslint.analyzer.model.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds relays that settle rows in bulk. The search follows one row, and does not see these. */
record RelayHazards(Trace trace) {

  Stream<DeliveryHazard> find() {
    List<TracedStep> writes = trace.steps(Operation.Basic.DATABASE_WRITE).toList();
    // With a second write, the first may only lease the rows, or the last only clean up.
    return trace.delivery().isPresent() || writes.size() != 1
        ? Stream.empty()
        : trace
            .steps(TracedStep::isSend)
            .filter(Relays::isRelay)
            .flatMap(send -> of(send, writes.get(0)).stream());
  }

  private Optional<DeliveryHazard> of(TracedStep send, TracedStep write) {
    if (send.follows(write)
        && send.transactions().database().isEmpty()
        && write.transactions().database().isEmpty()
        && isCall(write, call -> LibraryName.ROW_RETURNING_METHOD.matches(call.method()))) {
      return Optional.of(hazard(send, write, SplitWrite.Order.ROW_SETTLED_FIRST));
    }
    return Optional.of(hazard(send, write, SplitWrite.Order.UNREAD_ROWS_SETTLED))
        .filter(any -> write.follows(send) && settlesAnyRow(write));
  }

  /** A statement that gets nothing of the rows cannot tell them from those that were not read. */
  private boolean settlesAnyRow(TracedStep write) {
    boolean changesRows =
        trace
            .meanings()
            .writeAt(Place.of(write.site(), write.frame()))
            .map(Write::change)
            .filter(change -> change == Change.DELETE || change == Change.UPDATE)
            .isPresent();
    return isCall(
            write,
            call ->
                Set.of("deleteAll", "deleteAllInBatch").contains(call.method())
                    && call.arguments() == 0)
        || (changesRows
            && write.queries().isEmpty()
            && isCall(
                write,
                call ->
                    call.role() == LibraryCalls.Role.CONSTANT
                        || (call.arguments() == 0
                            && !LibraryName.STATEMENT_RUNNING_METHOD.matches(call.method()))));
  }

  private boolean isCall(TracedStep step, Predicate<LibraryCalls.Call> test) {
    return trace.calls().at(step.site()).anyMatch(test);
  }

  private static DeliveryHazard hazard(TracedStep send, TracedStep write, SplitWrite.Order order) {
    return new SplitWrite(
        send.site(),
        send.topic(),
        write.site(),
        Optional.empty(),
        order,
        false,
        send.frame().path(),
        Explanation.NONE);
  }
}

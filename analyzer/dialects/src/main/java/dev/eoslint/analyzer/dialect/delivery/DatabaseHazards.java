package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.SplitWrite;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds sends and database writes that can each take effect without the other. */
record DatabaseHazards(Trace trace, Producers producers) {

  Stream<DeliveryHazard> find() {
    Stream<DeliveryHazard> ofSends =
        trace
            .steps(TracedStep::isSend)
            .filter(send -> !send.frame().handlesException())
            .filter(send -> send.transactions().inside(TransactionBoundary.Kind.UNKNOWN).isEmpty())
            .filter(send ->
                !(trace.delivery().isEmpty() && Relays.isRelay(send))
                    && !marksAfterConfirmation(send))
            .flatMap(send -> ofOperation(send).stream());
    return Stream.of(
            ofSends, new RelayHazards(trace).find(), writes().flatMap(this::withoutDatabaseManager))
        .flatMap(Function.identity());
  }

  private Stream<TracedStep> writes() {
    return trace.steps(Operation.Basic.DATABASE_WRITE);
  }

  /** A relay for a single row, whoever triggers it: load, send, wait, and only then write. */
  private boolean marksAfterConfirmation(TracedStep send) {
    return trace.delivery().isEmpty()
        && trace.has(Operation.Basic.DATABASE_WRITE)
        && writes()
            .allMatch(write ->
                !Collections.disjoint(write.queries(), send.queries())
                    && waitsFor(send).anyMatch(write::follows));
  }

  /** Without a framework, a connection may be committed by hand at any later time. */
  private static boolean commitsBefore(TracedStep write, TracedStep send) {
    return Producers.isManaged(send)
        && write.transactions().kafka().isEmpty()
        && sharedTransaction(write, send).isEmpty();
  }

  private Optional<DeliveryHazard> ofOperation(TracedStep send) {
    Optional<TracedStep> shared =
        writes()
            .filter(write -> write.follows(send) || send.follows(write))
            .filter(write -> sharedTransaction(write, send).isPresent())
            .findFirst();
    if (shared.isPresent()
        && (producers.isPlainInSources(send) || send.transactions().kafkaEndsFirst())) {
      return Optional.of(split(send, shared.get(), SplitWrite.Order.SEND_FIRST));
    }
    // Redelivery repeats a lost send, and a later write may record its outcome for a retry.
    if (trace.delivery().isPresent()
        || !Producers.isManaged(send)
        || (shared.isEmpty() && mayRecordOutcome(send))) {
      return Optional.empty();
    }
    return shared
        .filter(write ->
            producers.isTransactional(send)
                && send.transactions().kafka().isEmpty()
                && send.task().isEmpty())
        .or(() ->
            writes().filter(write -> send.follows(write) && commitsBefore(write, send)).findFirst())
        .map(write -> split(send, write, SplitWrite.Order.DATABASE_FIRST))
        .or(() ->
            trace.afterCommit(send.frame()).map(callback -> afterUnseenWrite(send, callback)));
  }

  /** A callback for a commit shows that there is a change, even if a library has made it. */
  private static DeliveryHazard afterUnseenWrite(TracedStep send, Site callback) {
    return new SplitWrite(
        send.site(),
        send.topic(),
        callback,
        Optional.of(callback),
        SplitWrite.Order.DATABASE_FIRST,
        false,
        send.frame().path(),
        Explanation.NONE);
  }

  private boolean mayRecordOutcome(TracedStep send) {
    return !isIgnored(send) && writes().anyMatch(write -> write.follows(send));
  }

  /** Returns the calls that may wait for {@code send}: all later ones but those for other sends. */
  private Stream<TracedStep> waitsFor(TracedStep send) {
    return trace
        .steps(Operation.Basic.WAIT)
        .filter(wait -> wait.follows(send))
        .filter(wait ->
            wait.sources().contains(send.id())
                || !trace.has(other -> other.isSend() && wait.sources().contains(other.id())));
  }

  /** Returns whether nothing waits for {@code send} and no callback does more than log. */
  private boolean isIgnored(TracedStep send) {
    return waitsFor(send).findAny().isEmpty()
        && !trace.has(
            step -> step.fork().filter(fork -> fork.sources().contains(send.id())).isPresent());
  }

  private static Optional<TransactionBoundary> sharedTransaction(
      TracedStep write, TracedStep send) {
    return write
        .transactions()
        .database()
        .filter(open ->
            send.transactions().database().equals(Optional.of(open)) || startsInside(send, open));
  }

  /** A task that starts inside a transaction races with its commit. */
  private static boolean startsInside(TracedStep task, TransactionBoundary transaction) {
    List<CallStep> path = task.frame().path();
    int depth = transaction.path().size();
    if (task.task().isEmpty()
        || path.size() < depth
        || !path.subList(0, depth).equals(transaction.path())) {
      return false;
    }
    boolean wholeMethod =
        task.frame().entered().stream()
            .flatMap(method -> method.declaration().body().stream())
            .noneMatch(body -> body.site().contains(transaction.site()));
    return wholeMethod || task.isWithin(transaction.site());
  }

  private DeliveryHazard split(TracedStep send, TracedStep write, SplitWrite.Order order) {
    return new SplitWrite(
        send.site(),
        send.topic(),
        write.site(),
        write.transactions().database().map(TransactionBoundary::site),
        order,
        trace.delivery().isPresent(),
        send.frame().path(),
        Explanation.NONE);
  }

  private Stream<DeliveryHazard> withoutDatabaseManager(TracedStep write) {
    return trace.kafkaByDefault(write).stream()
        .map(lookup ->
            new DeliveryHazard.UnnamedManager(
                lookup.site(), Optional.of(write.site()), Optional.of(lookup)));
  }
}

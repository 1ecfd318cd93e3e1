package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.delivery.FailurePath;
import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.Fork;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the ways in which a receiver commits the offset of a record whose work is not done.
 *
 * <p>Source: {@code CommittableBatch}, which commits the offset that was acknowledged last,
 * whatever became of earlier records.
 */
record ReceptionHazards(Reception reception, JavaProject project, List<TracedStep> work) {

  private static final String LOST =
      "A failure or a crash loses the records whose work is not done yet.";
  private static final String ACKNOWLEDGE_LAST =
      "acknowledge each record after its work, with doOnSuccess() inside concatMap().";

  Stream<DeliveryHazard> find() {
    Stream<Optional<DeliveryHazard>> found =
        switch (reception.source.mode()) {
          case MANUAL ->
              reception.acknowledgments.isEmpty()
                  ? Stream.of(neverAcknowledged())
                  : Stream.of(
                      early().or(this::forked).or(this::outOfOrder),
                      swallowed().or(this::acknowledgedOnFailure),
                      uncheckedResult());
          case AUTO ->
              Stream.of(forked().or(this::autoAcknowledged), swallowed(), uncheckedResult());
          case EXACTLY_ONCE -> Stream.of(forked(), swallowed());
          case AT_MOST_ONCE -> Stream.of();
        };
    return found.flatMap(Optional::stream);
  }

  /** Without lasting work, the application may want only the newest records at each start. */
  private Optional<DeliveryHazard> neverAcknowledged() {
    boolean certain =
        reception.source.complete()
            && reception
                .source
                .consumer()
                .filter(
                    consumer ->
                        !consumer.keepsPositions()
                            && consumer.configs().stream()
                                .noneMatch(config -> config.mentions(Options.AUTO_COMMIT)))
                .isPresent()
            && !project.mentions("doOnConsumer", "sendOffsets")
            && (!project.mentions("receiverOffset") || !project.mentions("acknowledge", "commit"));
    return Optional.of(reception.source.site())
        .filter(any -> certain && (!work.isEmpty() || reception.hasUnseenWork()))
        .map(
            receive ->
                new DeliveryHazard.AcknowledgmentMismatch(
                    receive,
                    "manual",
                    true,
                    Optional.empty(),
                    false,
                    Explanation.of(
                        "The records of receive() are never acknowledged, so their offsets are never committed.",
                        "After a restart or rebalance, the receiver processes all records again or skips to the end of the topic.",
                        "Call receiverOffset().acknowledge() after the work of each record.")));
  }

  private Stream<Reception.Acknowledgment> onSuccess() {
    return reception.acknowledgments.stream().filter(ack -> !ack.frame().handlesException());
  }

  /** An acknowledgment under a condition of its own is how a chain filters records. */
  private Optional<DeliveryHazard> early() {
    return onSuccess()
        .map(Reception.Acknowledgment::step)
        .filter(ack -> work.stream().noneMatch(ack::follows))
        .flatMap(
            ack ->
                work.stream()
                    .filter(
                        step ->
                            step.follows(ack)
                                && step.frame().conditions().containsAll(ack.frame().conditions()))
                    .limit(1)
                    .<DeliveryHazard>map(
                        step ->
                            EvidentHarms.acknowledgedEarly(
                                ack.site(),
                                step.site(),
                                Explanation.ofFix("Move the call: " + ACKNOWLEDGE_LAST)
                                    .withWhy(LOST))))
        .findFirst();
  }

  /** A mail or a cache update beside work that the chain waits for is taken to be best effort. */
  private Optional<DeliveryHazard> forked() {
    boolean awaitsOtherWork = work.stream().anyMatch(step -> reception.forkOf(step).isEmpty());
    return Stream.concat(
            work.stream(), reception.trace.steps(step -> step.isWork() && taskOf(step).isPresent()))
        .filter(step -> !awaitsOtherWork || !step.is(Operation.Basic.OTHER_EFFECT))
        .flatMap(
            step ->
                reception.forkOf(step).or(() -> taskOf(step)).filter(this::isOvertaken).stream()
                    .<DeliveryHazard>map(
                        fork ->
                            EvidentHarms.handedOff(
                                fork,
                                step.site(),
                                Explanation.of(
                                    "The chain starts the work of a record and commits its offset without waiting.",
                                    LOST,
                                    "Return the work's publisher from concatMap(), and acknowledge only after it has completed."))))
        .findFirst();
  }

  private Optional<Site> taskOf(TracedStep step) {
    return step.task()
        .map(Fork::site)
        .filter(reception.tasks::contains)
        .filter(
            task ->
                !reception.trace.has(
                    wait -> wait.is(Operation.Basic.WAIT) && wait.id() > step.id()));
  }

  private boolean isOvertaken(Site fork) {
    return reception.source.mode() != Reception.Mode.MANUAL
        || onSuccess()
            .anyMatch(
                ack ->
                    !ack.step().isWithin(fork)
                        && !ack.context().merge().equals(Optional.of(fork))
                        && ack.frame().conditions().isEmpty());
  }

  private Optional<DeliveryHazard> outOfOrder() {
    return onSuccess()
        .filter(any -> !reception.source.defersCommits())
        .flatMap(
            ack ->
                ack.context().reorderedBy().stream()
                    .flatMap(
                        operator ->
                            work.stream()
                                .filter(ack.step()::follows)
                                .limit(1)
                                .<DeliveryHazard>map(
                                    step ->
                                        EvidentHarms.outOfOrder(
                                            operator,
                                            step.site(),
                                            Explanation.of(
                                                "Records are processed concurrently and acknowledged out of order.",
                                                "A later record commits past an unfinished one, which a failure or a crash then loses.",
                                                "Use concatMap(), per partition after groupBy() if needed. Or set maxDeferredCommits() on the ReceiverOptions and acknowledge every record.")))))
        .findFirst();
  }

  private Optional<DeliveryHazard> autoAcknowledged() {
    return work.stream()
        .filter(this::isAsynchronous)
        .findFirst()
        .map(TracedStep::site)
        .or(this::waitBeforeUnseenWork)
        .map(
            site ->
                EvidentHarms.acknowledgedEarly(
                    reception.source.site(),
                    site,
                    Explanation.of(
                        "receiveAutoAck() acknowledges records when it has emitted them, before their asynchronous work is done.",
                        LOST,
                        "Use receive(), and " + ACKNOWLEDGE_LAST)));
  }

  /**
   * Whatever a subscriber out of view does comes after the asynchronous steps in view. A web client
   * that watches the records cannot have them delivered again anyway.
   */
  private Optional<Site> waitBeforeUnseenWork() {
    boolean served =
        reception.source.subscriber().entered().stream()
            .flatMap(method -> method.declaration().annotations().stream())
            .anyMatch(annotation -> annotation.simpleName().endsWith("Mapping"));
    return reception.awaited.keySet().stream()
        .filter(any -> !reception.hasSubscriber() && !served)
        .findFirst();
  }

  private boolean isAsynchronous(TracedStep step) {
    return ElementContext.around(step.frame()).filter(ElementContext::asynchronous).isPresent()
        || reception.outputs.stream().anyMatch(output -> output.step().equals(step))
        || reception.awaited.values().stream().anyMatch(inner -> inner.contains(step));
  }

  private Stream<ErrorHandler> handlers(ErrorHandler.Kind kind) {
    return reception.handlers.values().stream().filter(handler -> handler.kind() == kind);
  }

  /** The work whose failure no code of the application deals with. */
  private Stream<TracedStep> unhandled() {
    // A handler knows the steps of its first round, and later rounds have the same sites.
    Set<Site> handled =
        work.stream()
            .filter(step -> handlers(ErrorHandler.Kind.HANDLES).anyMatch(each -> each.covers(step)))
            .map(TracedStep::site)
            .collect(Collectors.toSet());
    return work.stream()
        .filter(step -> !handled.contains(step.site()))
        .filter(
            step ->
                !step.is(Operation.Basic.OTHER_EFFECT)
                    || work.stream().allMatch(other -> other.is(Operation.Basic.OTHER_EFFECT)));
  }

  private Optional<DeliveryHazard> swallowed() {
    boolean transactional = reception.source.mode() == Reception.Mode.EXACTLY_ONCE;
    return unhandled()
        .flatMap(
            step ->
                handlers(ErrorHandler.Kind.SWALLOWS)
                    .filter(handler -> handler.covers(step))
                    .limit(1)
                    .map(
                        handler ->
                            skipped(
                                handler.function(),
                                handler.operator()
                                    + "() only logs the failure of a record, so the record is skipped.",
                                step,
                                transactional)))
        .findFirst()
        .or(
            () ->
                unhandled()
                    .flatMap(
                        step ->
                            FailurePath.swallowingCatch(step).stream()
                                .map(
                                    handler ->
                                        skipped(
                                            handler,
                                            "The failure of a record is only logged, so the record is skipped.",
                                            step,
                                            transactional)))
                    .findFirst());
  }

  private DeliveryHazard skipped(
      Site handler, String message, TracedStep step, boolean transactional) {
    // Handlers are listed from the inside out, and a retry around this one never sees the failure.
    boolean retried =
        reception.handlers.values().stream()
            .takeWhile(each -> !each.function().equals(handler))
            .anyMatch(each -> each.kind() == ErrorHandler.Kind.RETRIES && each.covers(step));
    return EvidentHarms.skipped(
        handler,
        retried ? FailureHandler.NO_RECOVERER : FailureHandler.CATCH,
        step.site(),
        Explanation.of(
            message,
            "The receiver goes on, and %s commits past the record."
                .formatted(transactional ? "the transaction" : "the next acknowledgment"),
            "Send the record to a dead-letter topic, or let the error end the chain and resubscribe with retryWhen()."));
  }

  private Optional<DeliveryHazard> acknowledgedOnFailure() {
    return reception.acknowledgments.stream()
        .flatMap(
            ack ->
                handlers(ErrorHandler.Kind.PASSES)
                    .filter(
                        handler ->
                            ack.frame()
                                    .scopes()
                                    .contains(new Frame.ExceptionHandler(handler.function()))
                                && ack.frame().conditions().stream()
                                    .noneMatch(handler.function()::contains))
                    .flatMap(
                        handler ->
                            unhandled()
                                .filter(handler::covers)
                                .limit(1)
                                .<DeliveryHazard>map(
                                    step ->
                                        EvidentHarms.skipped(
                                            ack.step().site(),
                                            FailureHandler.ACKNOWLEDGMENT,
                                            step.site(),
                                            Explanation.ofFix(
                                                    "Acknowledge in doOnSuccess(), not in %s()."
                                                        .formatted(handler.operator()))
                                                .withWhy(
                                                    "Its offset is committed, so the record is not read again.")))))
        .findFirst();
  }

  private Optional<DeliveryHazard> uncheckedResult() {
    return reception.outputs.stream()
        .filter(
            output ->
                output.reportsFailure().equals(Optional.of(false))
                    && output.transaction().isEmpty())
        .filter(
            output ->
                !CalledNames.in(output.step().frame().type().declaration()).contains("exception")
                    && project.filesContaining("SenderResult").stream()
                        .flatMap(file -> project.typesIn(file).stream())
                        .noneMatch(
                            type -> CalledNames.in(type.declaration()).contains("exception")))
        .findFirst()
        .map(
            output ->
                EvidentHarms.unconfirmed(
                    output.step().site(),
                    output.step().topic(),
                    reception.source.site(),
                    false,
                    output.step().frame().path(),
                    Explanation.of(
                        Explanation.SEND
                            + " can fail unnoticed: stopOnError is false, and nothing reads the result's exception.",
                        "The input record is acknowledged although its output is lost.",
                        "Remove stopOnError(false), or acknowledge only the results that have no exception().")));
  }
}

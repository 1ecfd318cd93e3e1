package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.reactor.ElementContext;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.ReactiveChain;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Judges the settings of a chain: the way in which its receiver acknowledges, and {@code
 * stopOnError} of its senders.
 */
record ChainSettings(Reception reception, JavaProject project, List<TracedStep> work) {

  /**
   * Returns their hazards, with the losses that {@code judge} finds in a chain that commits after
   * its work.
   */
  List<DeliveryHazard> hazards(ReactiveChain.Judge judge) {
    Reception.Mode mode = reception.source.mode();
    if (mode == Reception.Mode.AT_MOST_ONCE) {
      return List.of();
    } else if (mode == Reception.Mode.MANUAL && reception.acknowledgments.isEmpty()) {
      return neverAcknowledged().stream().toList();
    }
    List<ProvenHarm> losses = judge.lossesOf(new ChainDescription(reception, work).chain());
    List<DeliveryHazard> hazards = new ArrayList<>(losses);
    if (mode == Reception.Mode.AUTO
        && losses.stream().noneMatch(it -> it.kind() == ProvenHarm.Kind.HAND_OFF)) {
      autoAcknowledged().ifPresent(hazards::add);
    }
    if (mode != Reception.Mode.EXACTLY_ONCE) {
      uncheckedResult().ifPresent(hazards::add);
    }
    return hazards;
  }

  /** Without lasting work, the application may want only the newest records at each start. */
  private Optional<DeliveryHazard> neverAcknowledged() {
    boolean certain =
        reception.source.complete()
            && reception
                .source
                .consumer()
                .filter(consumer ->
                    !consumer.keepsPositions()
                        && consumer.configs().stream()
                            .noneMatch(config -> config.mentions(Options.AUTO_COMMIT)))
                .isPresent()
            && !project.mentions("doOnConsumer", "sendOffsets")
            && (!project.mentions("receiverOffset") || !project.mentions("acknowledge", "commit"));
    return Optional.of(reception.source.site())
        .filter(any -> certain && (!work.isEmpty() || reception.hasUnseenWork()))
        .map(receive ->
            new DeliveryHazard.AcknowledgmentMismatch(
                receive,
                "manual",
                true,
                Optional.empty(),
                false,
                Explanation.of(
                    "The records of receive() are never acknowledged, so their offsets are never committed.",
                    "After a restart or rebalance, the receiver processes all records again or skips to the end of the topic.",
                    "Call receiverOffset().acknowledge() after each record has been processed.")));
  }

  private Optional<DeliveryHazard> autoAcknowledged() {
    return work.stream()
        .filter(this::isAsynchronous)
        .findFirst()
        .map(TracedStep::site)
        .or(this::waitBeforeUnseenWork)
        .map(site ->
            EvidentHarms.acknowledgedEarly(
                reception.source.site(),
                site,
                Explanation.of(
                    "receiveAutoAck() acknowledges records when it has emitted them, before their asynchronous processing is done.",
                    ChainDescription.LOST,
                    "Use receive(), and " + ChainDescription.ACKNOWLEDGE_LAST)));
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

  private Optional<DeliveryHazard> uncheckedResult() {
    return reception.outputs.stream()
        .filter(output ->
            output.reportsFailure().equals(Optional.of(false)) && output.transaction().isEmpty())
        .filter(output ->
            !CalledNames.in(output.step().frame().type().declaration()).contains("exception")
                && project
                    .typesMentioning("SenderResult")
                    .noneMatch(type -> CalledNames.in(type.declaration()).contains("exception")))
        .findFirst()
        .map(output ->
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
                    "Remove stopOnError(false).")));
  }
}

package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.cloudstream.binding.AckMode;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.cloudstream.binding.IneffectiveOptions;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What follows from the settings of an input together with the trace of its listener.
 *
 * @param mode empty if it is not known
 */
record InputJudgement(
    Binders binders,
    Binding input,
    Inputs.Listener listener,
    Trace trace,
    Optional<AckMode> mode,
    boolean transactional) {

  Stream<DeliveryHazard> hazards(ClientFact consumer) {
    return Stream.of(
            anonymousGroup().stream(),
            mismatches(),
            manualWithAutoCommit(consumer).stream(),
            reactive().stream())
        .flatMap(hazards -> hazards);
  }

  /** A listener that only updates its own instance is meant to have a group of its own. */
  private Optional<DeliveryHazard> anonymousGroup() {
    return trace
        .steps(Operation.Basic.DATABASE_WRITE)
        .findFirst()
        .filter(write -> isAnonymous())
        .map(write ->
            new DeliveryHazard.AnonymousGroup(
                listener.entry(), write.site(), CloudStreamWording.anonymousGroup(input.first())));
  }

  private boolean isAnonymous() {
    return binders.isComplete() && input.always(IneffectiveOptions::isAnonymous);
  }

  private Stream<DeliveryHazard> mismatches() {
    return mode.stream()
        .filter(known -> !listener.isReactive())
        .flatMap(known ->
            placesOfMismatch(known)
                .map(site ->
                    new DeliveryHazard.AcknowledgmentMismatch(
                        site,
                        known.name(),
                        known.isManual(),
                        known.setting(),
                        false,
                        CloudStreamWording.acknowledgments(known, input.first()))));
  }

  private Stream<Site> placesOfMismatch(AckMode known) {
    if (!known.isManual()) {
      return trace.steps(Operation.Basic.ACKNOWLEDGE).map(TracedStep::site).distinct();
    }
    boolean seesHeaders =
        listener.method().declaration().parameters().size() > 1
            || listener.payload().map(type -> type.is(SpringTypes.MESSAGE)).orElse(true);
    boolean mayAcknowledge =
        seesHeaders
            && Stream.of("acknowledge", "commitSync", "commitAsync")
                .anyMatch(binders.code()::mentions);
    boolean neverCommits =
        !transactional
            && !mayAcknowledge
            && trace.has(TracedStep::isWork)
            && !trace.has(Operation.Basic.ACKNOWLEDGE);
    return Stream.of(listener.entry()).filter(entry -> neverCommits);
  }

  private Optional<DeliveryHazard> manualWithAutoCommit(ClientFact consumer) {
    return mode.filter(AckMode::isManual)
        .flatMap(manual ->
            autoCommit(consumer)
                .filter(
                    setting -> setting.value().text().filter("true"::equalsIgnoreCase).isPresent())
                .map(setting ->
                    new DeliveryHazard.ManualModeWithAutoCommit(
                        setting.site(), manual.name(), listener.entry())));
  }

  private static Optional<Setting> autoCommit(ClientFact consumer) {
    return consumer
        .settings("enable.auto.commit")
        .filter(setting -> setting.value().text().filter("false"::equalsIgnoreCase).isEmpty())
        .findFirst();
  }

  /** A chain that resumes after an error has a plan for failed records. */
  private Optional<DeliveryHazard> reactive() {
    if (!listener.isReactive() || mode.filter(known -> !known.isManual()).isEmpty()) {
      return Optional.empty();
    }
    boolean resumes =
        CalledNames.in(listener.method().owner().declaration()).contains("onErrorResume");
    return trace
        .steps(step -> step.isWork() && !resumes)
        .map(TracedStep::site)
        .findFirst()
        .or(() -> Optional.of(listener.entry()).filter(entry -> transactional))
        .map(work ->
            EvidentHarms.skipped(
                listener.entry(),
                FailureHandler.LOGGING_HANDLER,
                work,
                CloudStreamWording.reactive(transactional)));
  }

  /**
   * States when the offsets are committed, as far as there is evidence.
   *
   * @param inAllProfiles whether {@link #input} holds every profile in which the listener runs
   */
  void state(FlowFact flow, ClientFact consumer, boolean inAllProfiles) {
    Site entry = listener.entry();
    if (isAnonymous()) {
      flow.note(
          consumer.configs().stream().anyMatch(InputJudgement::startsAtBeginning)
              ? Grounds.broken(
                  Grounds.Harm.DUPLICATE,
                  entry,
                  "The binding has no group, so it reads its topic again at each start.")
              : Grounds.broken(
                  Grounds.Harm.LOSS,
                  entry,
                  "The binding has no group, so it skips the records that arrive while it is down."));
    } else if (binders.isDecidedByProperties() && input.always(IneffectiveOptions::isAnonymous)) {
      flow.assumes(entry, "A property from outside the sources gives the binding a group.");
    } else if (input.ever(IneffectiveOptions::isAnonymous)) {
      flow.leavesOpen(
          entry,
          "The binding may have no group.",
          "Set %s.".formatted(input.first().commonKey("group")));
    }
    if (input.ever(view -> view.isOn("consumer.reset-offsets"))) {
      flow.leavesOpen(
          entry, "The binding resets its offsets at each start.", "Remove reset-offsets.");
    }
    if (!inAllProfiles) {
      flow.note(
          Grounds.open(
              Grounds.GapKind.UNKNOWN_SETTING,
              Grounds.Doubt.LOSS_AND_DUPLICATE,
              entry,
              "The binder is transactional only in some profiles.",
              "Select the profile that is deployed."));
    }
    if (listener.isReactive()) {
      flow.leavesOpen(
          entry,
          "The function is reactive, so the container does not wait for it to finish.",
          "Take one record instead of a Flux.",
          "failure-skipped-then-committed");
    } else {
      if (!binders.isComplete() && binders.isDecidedByProperties()) {
        flow.assumes(
            entry,
            "No property from outside the sources changes the ack mode or the error handling of the binding.");
      }
      // Code that acknowledges expects a manual mode, and not the default.
      mode.or(() ->
              AckMode.assumed(input, binders)
                  .filter(any -> !trace.has(Operation.Basic.ACKNOWLEDGE)))
          .ifPresentOrElse(
              known -> stateCommit(known, flow, consumer),
              () ->
                  flow.leavesOpen(
                      entry,
                      "The ack mode differs between profiles, or is left to a customizer or to properties that are not in the sources.",
                      "Set %s in the sources."
                          .formatted(input.first().kafkaKey("consumer.ack-mode"))));
    }
  }

  private static boolean startsAtBeginning(ClientConfig config) {
    return config.text("auto.offset.reset").filter("earliest"::equals).isPresent();
  }

  private void stateCommit(AckMode known, FlowFact flow, ClientFact consumer) {
    Site site = known.setting().orElse(listener.entry());
    if (transactional) {
      if (!Inputs.takesBatches(input)) {
        flow.transactsPerRecord(listener.entry());
      }
      if (!known.isImmediate() && !trace.has(Operation.Basic.REPOSITION)) {
        flow.state(
            Claim.Commit.IN_TRANSACTION,
            input.any(BindingView::transactionIdPrefix).map(SpringProperty::site).orElse(site),
            "The binder's container sends the offset to its Kafka transaction.");
      }
    } else if (autoCommit(consumer).isPresent()) {
      flow.leavesLossOpen(
          site,
          "The consumer may commit offsets by itself.",
          "Remove enable.auto.commit from the binding.");
    } else if (!known.isManual()) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "The binder's container commits the offset after the listener has returned.");
    } else if (acknowledgesLast()) {
      flow.state(
          Claim.Commit.AFTER_PROCESSING,
          site,
          "The listener acknowledges a record after its work.");
    }
  }

  private boolean acknowledgesLast() {
    List<TracedStep> acknowledgments = trace.steps(Operation.Basic.ACKNOWLEDGE).toList();
    return !acknowledgments.isEmpty()
        && acknowledgments.stream()
            .allMatch(ack ->
                ack.isSynchronous()
                    && !ack.frame().handlesException()
                    && !trace.has(step -> step.isWork() && step.follows(ack)));
  }
}

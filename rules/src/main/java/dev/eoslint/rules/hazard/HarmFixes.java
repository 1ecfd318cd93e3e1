package dev.eoslint.rules.hazard;

import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.rules.setting.AutoCommit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fits the fix for a proven harm to the framework and the settings of its place. */
final class HarmFixes {

  private final KafkaApplication application;
  private final Map<Site, Flow> flowByWork = new HashMap<>();
  private final Map<Site, Framework> senderBySite = new HashMap<>();

  HarmFixes(KafkaApplication application) {
    this.application = application;
    for (Flow flow : application.flows()) {
      flow.effects().forEach(side -> flowByWork.putIfAbsent(side.effect().site(), flow));
      for (Flow.Output output : flow.outputs()) {
        flowByWork.putIfAbsent(output.site(), flow);
        output.producer().ifPresent(it -> senderBySite.putIfAbsent(output.site(), it.framework()));
      }
    }
  }

  /** Returns the fix for a harm, unless the usual one fits. */
  Optional<SuggestedFix> of(ProvenHarm harm) {
    Optional<Flow> flow = Optional.ofNullable(flowByWork.get(harm.work()));
    Optional<String> fix =
        switch (harm.kind()) {
          case UNCONFIRMED_SEND, UNOBSERVED_SEND -> ofSend(harm);
          case HAND_OFF, OUT_OF_ORDER ->
              flow.filter(it -> it.origin().kind() != Flow.Kind.LOOP)
                  .map(any -> "Process the record on the thread that receives it.");
          case UNPROCESSED ->
              flow.filter(it -> it.origin().kind() == Flow.Kind.LISTENER)
                  .map(any ->
                      "Throw an exception instead of skipping the record, or keep the record elsewhere first.");
          case COMMIT_AFTER_FAILURE ->
              flow.filter(this::hasNoAutoCommit)
                  .map(any ->
                      "Commit only after the records have been processed, not in cleanup code.");
          case EARLY_COMMIT ->
              flow.filter(it -> it.origin().kind() == Flow.Kind.TOPOLOGY)
                  .map(any -> "Finish the work before the processor returns.");
          case NOT_REWOUND ->
              inListener(
                  harm,
                  "After an abort, throw, so that the framework's error handling retries the record. Leave seeks and consumer commits to the framework.");
          case REPLAYED ->
              inListener(
                  harm,
                  "Throw instead of seeking, so that the transaction rolls back before the record is delivered again.");
          case BUFFERED -> flow.flatMap(this::ofBuffer);
          case SEND_SKIPPED -> topologyAt(harm.site()).map(this::ofSkippedOutput);
          case MARKED_EARLY -> ofMark(harm);
          case SEND_ABORTED ->
              flow.filter(it -> it.origin().kind() == Flow.Kind.LISTENER)
                  .map(any ->
                      "If the failure is final, do not throw; the listener's earlier sends then commit too. Otherwise, send this record from the recoverer that gets the input after the last rollback.");
          case SWALLOWED, SWALLOWED_IN_TRANSACTION -> RetryFixes.of(application).inLoop(harm);
          default -> Optional.empty();
        };
    return fix.map(SuggestedFix::of);
  }

  /** Returns {@code fix} unless a poll loop runs the code, since only a loop controls its polls. */
  private Optional<String> inListener(ProvenHarm harm, String fix) {
    List<Flow.Kind> around =
        application.flows().stream()
            .filter(flow -> flow.reached().stream().anyMatch(code -> code.contains(harm.work())))
            .map(flow -> flow.origin().kind())
            .toList();
    return Optional.of(fix)
        .filter(_ -> around.contains(Flow.Kind.LISTENER) && !around.contains(Flow.Kind.LOOP));
  }

  /** A mark that is no effect of any pipeline is in memory, or in a state store. */
  private Optional<String> ofMark(ProvenHarm harm) {
    Site mark = harm.other();
    boolean inMemory =
        !mark.equals(harm.site())
            && !mark.equals(harm.work())
            && !flowByWork.containsKey(mark)
            && topologyAt(mark).isEmpty();
    return inMemory
        ? Optional.of(
            "The processed ids are in memory, outside any transaction. Store each id in the same database transaction as the other writes.")
        : Optional.empty();
  }

  private Optional<Flow> topologyAt(Site site) {
    return application.flows().stream()
        .filter(flow -> flow.origin().kind() == Flow.Kind.TOPOLOGY)
        .filter(flow -> flow.reached().stream().anyMatch(code -> code.contains(site)))
        .findFirst();
  }

  private String ofSkippedOutput(Flow topology) {
    return topology.claims().stream().anyMatch(claim -> claim.fact() == Claim.Commit.IN_TRANSACTION)
        ? "Keep the processed ids in a state store, which an abort rolls back together with the output."
        : "Set processing.guarantee to %s and keep the processed ids in a state store, so that they commit with the output."
            .formatted(application.versions().exactlyOnceAt(topology.entry()));
  }

  private Optional<String> ofSend(ProvenHarm harm) {
    // The cause is not the send if the code waits for it and then catches its failure.
    if (!harm.site().equals(harm.work())) {
      return Optional.of(
          "Let the failure of the send propagate. If the caller may give up before Kafka is back, insert the record into an outbox table instead.");
    }
    return Optional.ofNullable(senderBySite.get(harm.work())).flatMap(HarmFixes::howToWait);
  }

  private static Optional<String> howToWait(Framework sender) {
    return switch (sender) {
      case SPRING_CLOUD_STREAM ->
          Optional.of("Set producer.sync to true on the binding, and stop if the send throws.");
      case REACTOR_KAFKA ->
          Optional.of(
              "Let an error of the send, and the exception() of its result, reach the caller as an error of the chain.");
      case SMALLRYE ->
          Optional.of(
              "Return the result of the send or wait for it, and let its failure reach the caller.");
      default -> Optional.empty();
    };
  }

  private Optional<String> ofBuffer(Flow flow) {
    String write =
        switch (flow.origin().kind()) {
          case LOOP ->
              hasNoAutoCommit(flow)
                  ? "before each commit"
                  : "before each commit, with auto-commit off";
          default ->
              flow.plugIn().isPresent()
                  ? "in the flush() or preCommit() of the task"
                  : "before the offsets are committed";
        };
    return Optional.of("Write the buffer out %s.".formatted(write));
  }

  private boolean hasNoAutoCommit(Flow flow) {
    return flow.consumer().filter(consumer -> AutoCommit.isOff(consumer, application)).isPresent();
  }
}

package dev.eoslint.rules.checkpoint;

import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports a sink whose guarantee is weaker than its job evidently expects.
 *
 * <p>Source: Flink's {@code KafkaSinkBuilder}, {@code KafkaWriter.flush} and {@code
 * FlinkKafkaProducer.setLogFailuresOnly}.
 */
@RuleInfo(
    name = "sink-without-delivery-guarantee",
    title = "Sink lacks the delivery guarantee that its job expects",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the guarantee is explicitly NONE and the job asks for no more",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    tags = {"producer", "durability", "flink"})
@Needs
public final class SinkWithoutDeliveryGuarantee implements Rule {

  private static final String LOSS =
      "A checkpoint does not wait for buffered records, so a failure after it loses them.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.jobs().stream()
        .flatMap(job ->
            job.sinks().stream()
                .flatMap(sink ->
                    Stream.of(
                        ignoredFailures(sink), unusedPrefix(sink).or(() -> unflushed(job, sink)))))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Problem> ignoredFailures(CheckpointedJob.Sink sink) {
    return sink.ignoredFailures()
        .filter(any -> sink.guarantee() != CheckpointedJob.Guarantee.NONE)
        .map(site ->
            Problem.at(
                    site,
                    "The sink only logs failed sends, which voids its %s guarantee."
                        .formatted(sink.guarantee()))
                .withWhy(
                    "The next checkpoint completes without the failed records, so they are lost.")
                .withFix("Remove the call, so that a failed send restarts the job.")
                .withRelated(sink.creation(), "the sink"));
  }

  /** A guarantee that is written down is a decision, whatever else is left over. */
  private static Optional<Problem> unusedPrefix(CheckpointedJob.Sink sink) {
    return sink.transactionSetting()
        .filter(any -> sink.chosen().isEmpty())
        .map(site ->
            Problem.at(
                    site,
                    "The sink is set up for transactions, but its guarantee defaults to %s."
                        .formatted(sink.guarantee()))
                .withWhy(
                    "It uses no transactions, so a restart writes records twice."
                        + (sink.guarantee() == CheckpointedJob.Guarantee.NONE ? " " + LOSS : ""))
                .withFix(
                    "Add %s, with checkpoints and a transaction.timeout.ms that the brokers allow."
                        .formatted(sink.spelling().exactlyOnce()))
                .withRelated(sink.creation(), "the sink"));
  }

  private static Optional<Problem> unflushed(CheckpointedJob job, CheckpointedJob.Sink sink) {
    return Intervals.enabling(job)
        .filter(any -> sink.guarantee() == CheckpointedJob.Guarantee.NONE)
        .map(interval ->
            Problem.at(
                    sink.site(),
                    "The job takes checkpoints, but the guarantee of its sink %s NONE."
                        .formatted(sink.chosen().isPresent() ? "is" : "defaults to"))
                .withWhy(LOSS)
                .withFix("Use %s.".formatted(sink.spelling().atLeastOnce()))
                .withMitigationIf(sink.chosen().isPresent(), Mitigation.DELIBERATE)
                .withRelated(interval.site(), "enables checkpoints"));
  }
}

package dev.eoslint.rules.checkpoint;

import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports an exactly-once sink in a job without exactly-once checkpoints.
 *
 * <p>Source: Flink's {@code KafkaSink}, which commits only when a checkpoint completes or the input
 * ends, and {@code FlinkKafkaProducer.initializeState}, which falls back to no guarantee.
 */
@RuleInfo(
    name = "exactly-once-sink-without-checkpoints",
    title = "Exactly-once sink without exactly-once checkpoints",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "flink"})
@Needs
public final class ExactlyOnceSinkWithoutCheckpoints implements Rule {

  private static final String NO_COMMIT =
      "The sink commits its transactions at checkpoints, so without them it guarantees nothing"
          + " and read_committed consumers may never see its records.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.jobs().stream()
        .flatMap(job ->
            job.sinks().stream()
                .filter(sink -> sink.guarantee() == CheckpointedJob.Guarantee.EXACTLY_ONCE)
                .flatMap(sink ->
                    withoutCheckpoints(job, sink).or(() -> withWeakMode(job, sink)).stream()))
        .toList();
  }

  private static Optional<Problem> withoutCheckpoints(
      CheckpointedJob job, CheckpointedJob.Sink sink) {
    if (!sink.endless()) {
      return Optional.empty();
    } else if (job.interval() instanceof Effective.DefaultApplies) {
      return Optional.of(
          Problem.at(
                  sink.site(),
                  "Exactly-once sink needs checkpoints, but nothing in the project enables them.")
              .withWhy(NO_COMMIT)
              .withFix("Call enableCheckpointing() on the environment.")
              .withConfidence(Confidence.MEDIUM)
              .withRelated(job.site(), "the job"));
    }
    return job.interval() instanceof Effective.SetHere set && Intervals.isOff(set.setting())
        ? Optional.of(
            Problem.at(
                    set.setting().site(),
                    "Checkpoints are turned off in a job with an exactly-once sink.")
                .withWhy(NO_COMMIT)
                .withFix("Set a checkpoint interval well below the sink's transaction.timeout.ms.")
                .withRelated(sink.site(), "the exactly-once sink"))
        : Optional.empty();
  }

  private static Optional<Problem> withWeakMode(CheckpointedJob job, CheckpointedJob.Sink sink) {
    return job.atLeastOnceMode()
        .map(mode ->
            Problem.at(
                    mode.site(),
                    "The checkpointing mode is AT_LEAST_ONCE in a job with an exactly-once sink.")
                .withWhy(
                    "After a shuffle or union, such a checkpoint can commit the output of"
                        + " records that a restart replays, so they are written twice.")
                .withFix("Use the checkpointing mode EXACTLY_ONCE.")
                .withRelated(sink.site(), "the exactly-once sink"));
  }
}

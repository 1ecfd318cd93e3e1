package dev.eoslint.rules.checkpoint;

import dev.eoslint.analyzer.model.CheckpointedJob;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.Stated;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports a transaction timeout that does not cover a checkpoint and a restart.
 *
 * <p>Source: Flink's {@code KafkaCommitter}, which logs and drops a transaction that the broker has
 * aborted, and the default of {@code heartbeat.timeout}.
 */
@RuleInfo(
    name = "transaction-expires-before-checkpoint",
    title = "Transaction times out before its checkpoint commits it",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "the interval comes from a cluster's configuration file, the timeout exceeds it by less than 50 seconds, or the value is only a placeholder's default",
    infoIf = "the value is a placeholder's default and another reason for a warning holds",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "timeouts", "flink"})
@Needs
public final class TransactionExpiresBeforeCheckpoint implements Rule {

  /** The default of the broker's {@code transaction.max.timeout.ms}. */
  private static final long BROKER_LIMIT = 900_000;

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.jobs().stream()
        .flatMap(job ->
            job.sinks().stream()
                .filter(sink -> sink.guarantee() == CheckpointedJob.Guarantee.EXACTLY_ONCE)
                .flatMap(sink -> judge(job, sink).stream()))
        .toList();
  }

  private static Optional<Problem> judge(CheckpointedJob job, CheckpointedJob.Sink sink) {
    Optional<Stated> stated =
        SettingResolver.possible(sink.config(), Keys.TRANSACTION_TIMEOUT).flatMap(Stated::of);
    long timeout = stated.map(each -> each.number().orElse(0)).orElse(0L);
    Optional<Setting> checkpoints = Intervals.enabling(job);
    long interval = checkpoints.flatMap(Intervals::milliseconds).orElse(0L);
    if (stated.isEmpty()
        || timeout <= 0
        || timeout >= interval + CheckpointedJob.FAILURE_DETECTION_MILLIS) {
      return Optional.empty();
    }
    Setting setting = stated.get().setting();
    Problem problem =
        timeout <= interval
            ? Problem.at(
                    setting.site(),
                    "%s, but checkpoints are %s ms apart."
                        .formatted(stated.get().phrase(), interval))
                .withWhy(
                    "The broker aborts a transaction before the checkpoint that commits it, so the job fails or loses its records.")
                .withSeverity(
                    stated
                        .get()
                        .severity(
                            checkpoints.orElseThrow().site().isInCode()
                                ? Severity.ERROR
                                : Severity.WARNING))
            : Problem.at(
                    setting.site(),
                    "%s, which leaves no time to restart the job.".formatted(stated.get().phrase()))
                .withWhy(
                    "Flink needs up to 50 seconds to notice a lost worker. If the broker aborts"
                        + " the transaction of a completed checkpoint meanwhile, its records are lost.")
                .withSeverity(stated.get().severity(Severity.WARNING))
                .withConfidence(Confidence.MEDIUM);
    Problem explained =
        problem.withFix(fix(setting, interval)).withRelated(sink.site(), "the exactly-once sink");
    return Optional.of(
        checkpoints
            .map(each -> explained.withRelated(each.site(), "the checkpoint interval"))
            .orElse(explained));
  }

  private static String fix(Setting timeout, long interval) {
    return 2 * interval <= BROKER_LIMIT
        ? SettingFix.change(timeout, BROKER_LIMIT).text(", the most that brokers allow by default.")
        : "Take checkpoints more often, at an interval well below this timeout.";
  }
}

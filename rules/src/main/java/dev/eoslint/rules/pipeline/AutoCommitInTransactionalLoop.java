package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.AutoCommit;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A rule that reports auto-commit on the consumer of a transactional pipeline.
 *
 * <p>Source: {@code ConsumerConfig.maybeOverrideEnableAutoCommit} and the documentation of {@code
 * KafkaProducer.sendOffsetsToTransaction}.
 */
@RuleInfo(
    name = "auto-commit-in-transactional-loop",
    title = "Auto-commit in a transactional pipeline",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "the value or the pipeline is only assumed, the listener starts the transaction itself, no code is seen to run after a failure, or a Flink source starts from the group's offsets",
    infoIf = "a Flink source does not start from the group's offsets",
    confidence = Confidence.HIGH,
    fixable = true,
    evidence = EvidenceClass.KEY_SEARCH,
    tags = {"consumer", "transactions", "offsets"})
@Needs
public final class AutoCommitInTransactionalLoop implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (Pipeline pipeline : application.pipelines()) {
      Optional<TransactionScope> transaction =
          pipeline.transaction().or(() -> Output.transaction(pipeline));
      if (transaction.isEmpty()) {
        continue;
      }
      // A container without a transaction makes no exactly-once claim for its offsets.
      Severity severity =
          pipeline.transaction().isPresent()
                  && !pipeline.presumed()
                  && !stopsAtFailure(transaction.get())
              ? Severity.ERROR
              : Severity.WARNING;
      for (ConsumerSetting setting : turnedOn(pipeline.consumer(), application)) {
        Problem problem = problem(setting, pipeline, transaction.get(), application);
        if (stopsAtFailure(transaction.get())) {
          problem =
              problem.withWhy(
                  "Any poll() or close() after a failure would commit the offsets of the failed transaction, and lose its records."
                      + setting.assumption());
        }
        problems.add(
            pipeline.consumer().framework().takesCheckpoints()
                ? ofJob(problem, setting)
                : problem.withSeverity(setting.isCertain() ? severity : Severity.WARNING));
      }
    }
    for (AssumedPipeline pipeline : application.consuming().assumedPipelines()) {
      if (!pipeline.mayBeUnused()) {
        turnedOn(pipeline.consumer(), application)
            .forEach(setting -> problems.add(problem(setting, pipeline)));
      }
    }
    return problems;
  }

  /**
   * Returns whether a transaction commits the offsets, and no code is seen to run after its
   * failure. Only a later {@code poll()} or {@code close()} would pass its records, so no loss is
   * proven.
   */
  private static boolean stopsAtFailure(TransactionScope transaction) {
    Set<Outcome> unhandled =
        Set.of(Outcome.COMMITTED, Outcome.LEFT_BY_EXCEPTION, Outcome.LEFT_BY_THROW);
    return transaction.kind() == TransactionScope.Kind.PRODUCER_CALLS
        && !transaction.offsetCommits().isEmpty()
        && transaction.ends().stream()
            .allMatch(end -> end.caught().isEmpty() && unhandled.contains(end.outcome()));
  }

  private static List<ConsumerSetting> turnedOn(Consumer consumer, KafkaApplication application) {
    return ConsumerSetting.of(consumer, Keys.AUTO_COMMIT, application).stream()
        .filter(each -> each.value().equalsIgnoreCase("true"))
        .filter(each -> each.setting().isPresent() || hasGroup(consumer, each))
        .toList();
  }

  /**
   * Without a group the default is false. A consumer that subscribes must get one from somewhere.
   */
  private static boolean hasGroup(Consumer consumer, ConsumerSetting setting) {
    return consumer.getsGroupFromContainer()
        || SettingResolver.possible(setting.config(), Keys.GROUP_ID)
            .filter(group -> !group.conditional() || consumer.subscribes())
            .isPresent()
        || (consumer.subscribes() && !setting.isCertain());
  }

  private static AutoCommit autoCommit(ConsumerSetting setting) {
    return new AutoCommit(setting.owner(), setting.config(), setting.setting());
  }

  private static FixIntent turnOff(ConsumerSetting setting) {
    return setting.intent(Keys.AUTO_COMMIT, "false");
  }

  private static Problem problem(ConsumerSetting setting) {
    AutoCommit auto = autoCommit(setting);
    return setting
        .classify(
            Problem.at(
                auto.site(),
                "Transactional pipeline auto-commits offsets: %s.".formatted(auto.phrase())))
        .withWhy(
            "Offsets are committed outside the transaction, so the records of an aborted transaction can be lost."
                + setting.assumption());
  }

  /**
   * A container commits in place of auto-commit. Whether the code of a plain consumer does is not
   * seen.
   */
  private static Problem problem(ConsumerSetting setting, AssumedPipeline pipeline) {
    SettingFix fix = autoCommit(setting).disable();
    Problem problem =
        problem(setting)
            .withSeverity(Severity.WARNING)
            .withRelated(pipeline.producer(), "the transactional producer");
    return pipeline.consumer().framework().managesClients()
        ? problem.withFix(fix.text()).withIntent(turnOff(setting))
        : problem
            .withFix(fix.text(", and commit the offsets with sendOffsetsToTransaction()."))
            .withIntent(
                turnOff(setting)
                    .withRisk("The code that uses this consumer must commit its offsets itself."));
  }

  private static Problem problem(
      ConsumerSetting setting,
      Pipeline pipeline,
      TransactionScope transaction,
      KafkaApplication application) {
    AutoCommit auto = autoCommit(setting);
    Problem problem =
        problem(setting)
            .withRelated(pipeline.consumer().creation(), "the consumer")
            .withRelated(transaction.begin(), transaction.kind().phrase());
    // Offsets in a transaction on another cluster do not move the consumer's group.
    if (!auto.consumer().framework().takesCheckpoints()
        && pipeline.unmanaged().isEmpty()
        && TwoClusters.spans(pipeline, transaction)) {
      return problem.withFix(TwoClusters.OFFSETS);
    }
    Optional<Site> mode = AutoCommit.modeWithoutCommit(pipeline.consumer(), application);
    if (mode.isPresent()) {
      return problem
          .withFix(
              auto.disable()
                  .text(
                      " only in the transactional mode: the other mode has no commit but auto-commit."))
          .withRelated(mode.get(), "chooses a mode that commits nothing itself");
    }
    Optional<Site> other = auto.loopWithoutCommit(application);
    if (other.isPresent()) {
      problem =
          problem
              .withFix(
                  fix(auto, transaction, application).replaceFirst("\\.?$", ".")
                      + " Leave it on for the other loop, which has no commit but auto-commit.")
              .withRelated(other.get(), "polls with the same settings and commits nothing itself");
    } else {
      problem = problem.withFix(fix(auto, transaction, application));
    }
    return AutoCommit.isCommittedOtherwise(pipeline) && !auto.isByFramework()
        ? problem.withIntent(setting.forReader(turnOff(setting), pipeline))
        : problem;
  }

  /** A job restores its positions from a checkpoint, and needs the group's only without one. */
  private static Problem ofJob(Problem problem, ConsumerSetting setting) {
    return problem
        .withWhy(
            "The group's offsets run ahead of the checkpoints, so a job that starts from them"
                + " skips records whose output was never committed."
                + setting.assumption())
        .withSeverity(setting.owner().keepsPositions() ? Severity.INFO : Severity.WARNING);
  }

  /** Without auto-commit, a poll loop that sends no offsets would commit none at all. */
  private static String fix(
      AutoCommit auto, TransactionScope transaction, KafkaApplication application) {
    boolean commitsNothing =
        transaction.kind() == TransactionScope.Kind.PRODUCER_CALLS
            && transaction.offsetCommits().isEmpty()
            && !application.protocol().maySendOffsetsIn(transaction.begin());
    return commitsNothing
        ? auto.disable()
            .text(
                ", and call %s before commitTransaction()."
                    .formatted(application.versions().sendOffsetsAt(transaction.begin())))
        : auto.remedy().orElseGet(auto.disable()::text);
  }
}

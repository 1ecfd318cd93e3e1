package dev.eoslint.rules.timing;

import dev.eoslint.analyzer.model.CollectedBatch;
import dev.eoslint.analyzer.model.CountedCommit;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.TimedCommit;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.WholeInput;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Amount;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports transactions that can hold far too many records.
 *
 * <p>Source: KIP-98: readers of committed records do not get past the first record of an open
 * transaction, and an abort takes all of it back.
 */
@RuleInfo(
    name = "oversized-transaction",
    title = "Transaction is too large",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "a main method publishes a table once",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"transactions", "size"})
@Needs
public final class OversizedTransaction implements Rule {

  private static final long MOST_RECORDS = 10_000;

  /** What one transaction collects by itself is known better than how much one poll returns. */
  private static final long MOST_COUNTED = 100_000;

  private static final int DEFAULT_POLL_RECORDS = 500;
  private static final String WHY =
      "A long transaction delays read_committed consumers, risks a timeout, and is"
          + " redone in full after an abort.";
  private static final String SPLIT =
      "Unless the whole input must be atomic, commit every few thousand records and"
          + " resume from the last commit after a failure.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (Pipeline pipeline : application.pipelines()) {
      pipeline
          .transaction()
          .filter(transaction -> pipeline.wholePolls() && !transaction.sends().isEmpty())
          .ifPresent(transaction -> {
            for (ConfiguredClient reading : ConfiguredClient.of(pipeline.consumer(), application)) {
              batch(reading, transaction).ifPresent(problems::add);
            }
          });
    }
    for (TransactionScope transaction : application.transactions()) {
      transaction.wholeInputs().forEach(input -> problems.add(problem(input, transaction)));
      transaction.countedCommits().stream()
          .filter(commit -> commit.records() > MOST_COUNTED)
          .forEach(commit -> problems.add(problem(commit, transaction)));
      transaction.collectedBatches().stream()
          .filter(batch -> batch.records() > MOST_COUNTED)
          .forEach(batch -> problems.add(problem(batch, transaction)));
      transaction
          .timedCommits()
          .forEach(commit ->
              timeout(transaction, application)
                  .filter(timeout -> commit.milliseconds() > timeout.number() / 2)
                  .ifPresent(timeout -> problems.add(problem(commit, timeout, transaction))));
    }
    return problems;
  }

  private static Optional<Amount> timeout(
      TransactionScope transaction, KafkaApplication application) {
    return transaction
        .producer()
        .flatMap(producer ->
            Amount.largest(Keys.TRANSACTION_TIMEOUT, ConfiguredClient.of(producer, application)));
  }

  private static Optional<Problem> batch(ConfiguredClient reading, TransactionScope transaction) {
    return reading
        .stated(Keys.MAX_POLL_RECORDS)
        .filter(records -> records.isFixed() && records.number().orElse(0) > MOST_RECORDS)
        .map(records ->
            Problem.at(
                    records.setting().site(),
                    "%s, and each poll is one transaction.".formatted(reading.phrase(records)))
                .withWhy(WHY)
                .withFix(SettingFix.change(records.setting(), DEFAULT_POLL_RECORDS).text())
                .withConfidence(Confidence.HIGH)
                .withRelated(transaction.begin(), transaction.kind().phrase()));
  }

  private static Problem problem(CountedCommit commit, TransactionScope transaction) {
    return Problem.at(
            commit.site(),
            "The transaction is committed only after %s records.".formatted(commit.records()))
        .withWhy(WHY)
        .withFix("Commit every few thousand records.")
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(commit.path());
  }

  private static Problem problem(CollectedBatch batch, TransactionScope transaction) {
    return Problem.at(
            batch.site(),
            "A batch of %s records is sent in one transaction.".formatted(batch.records()))
        .withWhy(WHY)
        .withFix("Lower the batch size to a few thousand records.")
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(batch.path());
  }

  private static Problem problem(TimedCommit commit, Amount timeout, TransactionScope transaction) {
    boolean tooLate = commit.milliseconds() >= timeout.number();
    Problem problem =
        Problem.at(
                commit.site(),
                "The transaction is committed only after %s ms, with %s."
                    .formatted(commit.milliseconds(), timeout.phrase()))
            .withWhy(
                tooLate ? "The broker aborts the transaction first, so the commit fails." : WHY)
            .withFix("Commit at least every %s ms.".formatted(timeout.number() / 2))
            .withRelated(transaction.begin(), transaction.kind().phrase())
            .withPath(commit.path());
    return timeout
        .stated()
        .map(stated -> problem.withRelated(stated.setting().site(), "the timeout"))
        .orElse(problem);
  }

  private static Problem problem(WholeInput input, TransactionScope transaction) {
    return Problem.at(
            input.site(), "This loop sends %s in one transaction.".formatted(input.input()))
        .withWhy(WHY)
        .withFix(SPLIT)
        .withSeverity(input.oneShot() ? Severity.INFO : Severity.WARNING)
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(input.path());
  }
}

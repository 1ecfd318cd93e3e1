package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.DatabaseCommit;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports the commit of a database inside or right after a Kafka transaction, which no
 * common decision binds together.
 *
 * <p>Source: KIP-98: a transaction covers records and offsets in Kafka and nothing else; KIP-939:
 * two-phase commit with another system is not offered to applications yet. Where a write of the
 * database transaction is known to do harm when it is repeated, the rule on effects in transactions
 * speaks at that write, and this one is silent.
 */
@RuleInfo(
    name = "database-commit-in-transaction",
    title = "Database and Kafka commit separately",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.MEDIUM,
    tags = {"transactions", "effects", "database"})
@Needs(FlowTrait.TRANSACTION)
public final class DatabaseCommitInTransaction implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionScope transaction : application.transactions()) {
      transaction.databaseCommits().stream()
          .filter(commit -> !leftOver(commit, transaction).isEmpty())
          .map(commit -> problem(commit, transaction, application))
          .forEach(problems::add);
    }
    SendProblems.settledBeforeCommit(application).forEach(problems::add);
    return problems;
  }

  /** Returns the inserts whose rows, left by an aborted transaction, are in the way of a retry. */
  static List<Effect> leftOver(DatabaseCommit commit, TransactionScope transaction) {
    if (commit.remembers() || commit.writes().stream().anyMatch(Effect::isUnguarded)) {
      return List.of();
    }
    return commit.writes().stream()
        .filter(write -> write.repetition() == Repetition.ADDS_OR_FAILS && !isGuarded(write))
        .filter(write -> !commit.inside() || !isGuardedLater(write, transaction))
        .toList();
  }

  /** The commit holds a write as it was judged before the mark of its duplicate check was seen. */
  private static boolean isGuardedLater(Effect write, TransactionScope transaction) {
    List<Effect> judged =
        transaction.effects().stream().filter(each -> each.site().equals(write.site())).toList();
    return !judged.isEmpty() && judged.stream().allMatch(DatabaseCommitInTransaction::isGuarded);
  }

  private static boolean isGuarded(Effect write) {
    return write.evidence().stream().anyMatch(IdempotencyEvidence::accepted);
  }

  private static Problem problem(
      DatabaseCommit commit, TransactionScope transaction, KafkaApplication application) {
    List<Effect> writes = leftOver(commit, transaction);
    String insert =
        "Key the row by the %s id, and insert it with ON CONFLICT DO NOTHING or MERGE (in MySQL, ON DUPLICATE KEY UPDATE)."
            .formatted(
                EffectFixes.in(transaction, application)
                    .keyAt(writes.get(0).site(), writes.get(0).path())
                    .subject());
    Problem problem =
        (commit.inside() ? beforeKafka(commit, insert) : afterKafka(commit, insert))
            .withRelated(transaction.begin(), transaction.kind().phrase())
            .withPath(commit.path());
    for (Effect write : writes) {
      problem = problem.withRelated(write.site(), "inserts the row");
    }
    return problem;
  }

  private static Problem beforeKafka(DatabaseCommit commit, String insert) {
    return Problem.at(
            commit.site(),
            "'%s' commits a plain INSERT before the Kafka transaction commits."
                .formatted(commit.call()))
        .withWhy(
            "If Kafka then aborts, the row stays, and the retry inserts a second row or fails on"
                + " the first.")
        .withFix(insert + " Send to Kafka even if the row exists.");
  }

  private static Problem afterKafka(DatabaseCommit commit, String insert) {
    return Problem.at(
            commit.site(),
            "'%s' commits an INSERT after the Kafka transaction has committed."
                .formatted(commit.call()))
        .withWhy(
            "A crash between the two commits loses the row, while the Kafka transaction stays committed.")
        .withFix("Commit the database first. " + insert);
  }
}

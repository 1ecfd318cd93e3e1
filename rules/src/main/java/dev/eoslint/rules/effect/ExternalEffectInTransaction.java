package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports an unguarded external effect inside a Kafka transaction.
 *
 * <p>Source: KIP-98: a transaction covers records and offsets in Kafka and nothing else.
 */
@RuleInfo(
    name = "external-effect-in-transaction",
    title = "Non-idempotent side effect in a Kafka transaction",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "a database write is deduplicated only in another system, or only a name suggests that a call can be repeated",
    confidence = Confidence.HIGH,
    showsFailure = true,
    tags = {"transactions", "effects", "idempotency"})
public final class ExternalEffectInTransaction implements Rule {

  private static final RepeatedEffects EFFECTS =
      new RepeatedEffects(
          "inside a Kafka transaction", "Aborting the transaction does not undo the call");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionScope transaction : application.transactions()) {
      transaction.effects().stream()
          .flatMap(effect -> problem(effect, transaction).stream())
          .map(problem -> problem.withRelated(transaction.begin(), transaction.kind().phrase()))
          .forEach(problems::add);
    }
    return problems;
  }

  private static Optional<Problem> problem(Effect effect, TransactionScope transaction) {
    return EFFECTS
        .problem(effect)
        .or(
            () ->
                UnprovenEffects.problem(effect)
                    .filter(any -> !isReportedAtCommit(effect, transaction)));
  }

  private static boolean isReportedAtCommit(Effect effect, TransactionScope transaction) {
    return transaction.databaseCommits().stream()
        .flatMap(commit -> DatabaseCommitInTransaction.leftOver(commit, transaction).stream())
        .anyMatch(write -> write.site().equals(effect.site()));
  }
}

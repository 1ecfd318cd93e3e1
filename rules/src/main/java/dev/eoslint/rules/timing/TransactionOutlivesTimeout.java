package dev.eoslint.rules.timing;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.Wait;
import dev.eoslint.analyzer.model.Wait.Length;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports waiting in a transaction that can take longer than the transaction may.
 *
 * <p>Source: {@code TransactionStateManager.timedOutTransactions} (the coordinator aborts what is
 * older than {@code transaction.timeout.ms}), KIP-98, KIP-890.
 */
@RuleInfo(
    name = "transaction-outlives-timeout",
    title = "Transaction can outlast its timeout",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "unconditional waits of known length reach the timeout",
    confidence = Confidence.MEDIUM,
    tags = {"producer", "transactions", "timeouts"})
@Needs
public final class TransactionOutlivesTimeout implements Rule {

  private static final HazardText LATE =
      new HazardText(
          "Transactions are committed no sooner than they time out.",
          "The broker can abort a transaction before its commit.",
          "Commit more often.");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionScope transaction : application.transactions()) {
      for (Wait wait : transaction.waits()) {
        if (wait.afterFirstWrite() && wait.length() instanceof Length.Until until) {
          problems.add(endless(wait, until, transaction));
        }
      }
      Waiting.in(transaction, application).ifPresent(waiting -> judge(waiting, problems));
    }
    application
        .hazards(DeliveryHazard.LateCommit.class)
        .map(LATE::at)
        .map(problem -> problem.withSeverity(Severity.WARNING))
        .forEach(problems::add);
    return problems;
  }

  private static Problem endless(Wait wait, Length.Until until, TransactionScope transaction) {
    return Problem.at(
            wait.site(),
            "%s() blocks inside a Kafka transaction until %s."
                .formatted(wait.call(), until.event()))
        .withWhy(
            "The broker aborts the transaction after transaction.timeout.ms, and the"
                + " commit then fails.")
        .withFix(
            "Cap the total wait well below the timeout, and end the transaction when the cap is reached.")
        .withRelated(transaction.begin(), transaction.kind().phrase())
        .withPath(wait.path());
  }

  private static void judge(Waiting waiting, List<Problem> problems) {
    for (Wait wait : waiting.longEnoughAlone()) {
      problems.add(
          problem(wait, waiting, single(wait))
              .withSeverity(isCertain(wait) ? Severity.ERROR : Severity.WARNING));
    }
    if (waiting.longEnoughAlone().isEmpty()) {
      waiting
          .longestOfSum()
          .ifPresent(wait ->
              problems.add(problem(wait, waiting, sum(waiting)).withSeverity(Severity.ERROR)));
    }
    waiting
        .longestForEachRecord()
        .ifPresent(wait -> problems.add(problem(wait, waiting, product(wait, waiting))));
  }

  private static boolean isCertain(Wait wait) {
    return wait.length() instanceof Length.Exactly && !wait.conditional();
  }

  private static String single(Wait wait) {
    return waits(wait) + " inside a Kafka transaction.";
  }

  private static String sum(Waiting waiting) {
    return "The waits inside this Kafka transaction add up to %s ms.".formatted(waiting.sum());
  }

  private static String product(Wait wait, Waiting waiting) {
    long records = waiting.records().orElseThrow().number();
    return "%s per record, so a transaction of %s records can take %s ms."
        .formatted(waits(wait), records, waiting.forEachRecord() * records);
  }

  private static String waits(Wait wait) {
    return "%s() waits %s%s ms"
        .formatted(
            wait.call(),
            wait.length() instanceof Length.AtMost ? "up to " : "",
            Waiting.milliseconds(wait));
  }

  private static Problem problem(Wait wait, Waiting waiting, String message) {
    Problem problem =
        Problem.at(wait.site(), message)
            .withWhy(
                "The broker aborts the transaction after %s, and the commit then fails."
                    .formatted(waiting.timeout().phrase()))
            .withFix(
                wait.forEachRecord() && Waiting.milliseconds(wait) < waiting.timeout().number()
                    ? "Lower max.poll.records until a transaction ends well within its timeout."
                    : "Move the wait before the transaction's first send.")
            .withConfidence(
                wait.length() instanceof Length.Exactly ? Confidence.HIGH : Confidence.LOW)
            .withRelated(waiting.transaction().begin(), waiting.transaction().kind().phrase())
            .withPath(wait.path());
    Optional<Problem> explained =
        waiting
            .timeout()
            .stated()
            .map(stated -> problem.withRelated(stated.setting().site(), "the timeout"));
    return explained.orElse(problem);
  }
}

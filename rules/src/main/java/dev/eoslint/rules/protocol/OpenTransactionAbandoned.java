package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.AbandonedTransaction;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports producers that are given up with an open transaction, in a way that leaves it
 * to the broker to abort it.
 *
 * <p>Source: {@code KafkaProducer.close} and {@code Sender.run}: only a close that may wait aborts
 * the transaction.
 */
@RuleInfo(
    name = "open-transaction-abandoned",
    title = "Transaction left open on shutdown",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the producer is merely never closed",
    evidence = {EvidenceClass.UNPROVEN, EvidenceClass.RISK},
    confidence = Confidence.MEDIUM,
    tags = {"producer", "transactions", "shutdown"})
@Needs
public final class OpenTransactionAbandoned implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().abandoned().stream()
        .map(OpenTransactionAbandoned::problem)
        .toList();
  }

  private static Problem problem(AbandonedTransaction abandoned) {
    return Problem.at(abandoned.site(), message(abandoned))
        .withWhy("An open transaction blocks read_committed consumers until it times out.")
        .withFix(fix(abandoned))
        .withRelated(abandoned.begin(), "the transaction begins")
        .withPath(abandoned.path())
        .withProof(abandoned.proof())
        .withSeverity(
            abandoned.means() == AbandonedTransaction.Means.NEVER_CLOSED
                ? Severity.INFO
                : Severity.WARNING);
  }

  private static String message(AbandonedTransaction abandoned) {
    return switch (abandoned.means()) {
      case CLOSED_AT_ONCE -> "close() with a zero timeout does not abort the open transaction.";
      case CLOSED_AT_ONCE_BY_OTHER_THREAD ->
          "close() with a zero timeout does not abort another thread's open transaction.";
      case PROCESS_EXITS -> "The process exits while a transaction is open.";
      case PROCESS_HALTS -> "The process halts while a transaction is open.";
      case NEVER_CLOSED ->
          "The producer is never closed, so a shutdown can leave a transaction open.";
    };
  }

  private static String fix(AbandonedTransaction abandoned) {
    return switch (abandoned.means()) {
      case CLOSED_AT_ONCE -> "Give close() time to abort, such as 10 seconds.";
      case CLOSED_AT_ONCE_BY_OTHER_THREAD -> "Stop the producing thread first.";
      case PROCESS_EXITS, PROCESS_HALTS ->
          "Call producer.close() first; it aborts the open transaction.";
      case NEVER_CLOSED ->
          "Leave the loop on shutdown and call producer.close() in a finally block.";
    };
  }
}

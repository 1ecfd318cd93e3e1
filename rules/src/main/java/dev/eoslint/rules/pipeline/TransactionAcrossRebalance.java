package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SpanningTransaction;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports transactions that stay open over several polls without a rebalance listener.
 *
 * <p>Source: KIP-447 and KIP-429; {@code ConsumerRebalanceListener}.
 */
@RuleInfo(
    name = "transaction-across-rebalance",
    title = "Transaction spans polls without a rebalance listener",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"consumer", "transactions", "rebalance"})
@Needs
public final class TransactionAcrossRebalance implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.consuming().spanningTransactions().stream()
        .map(TransactionAcrossRebalance::problem)
        .toList();
  }

  private static Problem problem(SpanningTransaction spanning) {
    return Problem.at(
            spanning.subscription(),
            "A transaction stays open across poll(), but the consumer has no rebalance"
                + " listener.")
        .withWhy(
            "A rebalance can revoke partitions whose records are in the open transaction,"
                + " and their new owner processes them again.")
        .withFix("Commit the transaction before each poll().")
        .withRelated(spanning.poll(), "polls while the transaction is open")
        .withRelated(spanning.begin(), "begins the transaction");
  }
}

package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports a transaction that holds offsets and no record.
 *
 * <p>Source: KIP-98: a transaction makes records and offsets one; offsets alone are stored
 * atomically by {@code commitSync} too.
 */
@RuleInfo(
    name = "transaction-without-output",
    title = "Transaction only commits offsets",
    since = "0.1.0",
    severity = Severity.INFO,
    confidence = Confidence.MEDIUM,
    tags = {"transactions", "offsets"})
@Needs
public final class TransactionWithoutOutput implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    boolean sendsUnseen =
        application.protocol().calls(ProducerCall.Kind.SEND).stream()
            .anyMatch(send -> send.producer().isEmpty());
    if (sendsUnseen) {
      return List.of();
    }
    return application.transactions().stream()
        .filter(transaction -> transaction.kind() == TransactionScope.Kind.PRODUCER_CALLS)
        .filter(TransactionWithoutOutput::isCommitted)
        .filter(transaction -> storesOffsets(transaction) && !mayWrite(transaction))
        .map(TransactionWithoutOutput::problem)
        .toList();
  }

  private static boolean isCommitted(TransactionScope transaction) {
    return !transaction.ends(TransactionEnd.Outcome.COMMITTED).isEmpty();
  }

  /** Offsets of other groups cannot be stored by a consumer. */
  private static boolean storesOffsets(TransactionScope transaction) {
    return !transaction.offsetCommits().isEmpty()
        && transaction.offsetCommits().stream()
            .allMatch(commit -> commit.means().isWithMetadataOfConsumer());
  }

  /** A producer that sends something anywhere may also do so in unknown code. */
  private static boolean mayWrite(TransactionScope transaction) {
    return !transaction.sends().isEmpty()
        || !transaction.foreignSends().isEmpty()
        || transaction
            .producer()
            .filter(producer -> !producer.transactionCalls().contains(ProducerCall.Kind.SEND))
            .isEmpty();
  }

  private static Problem problem(TransactionScope transaction) {
    boolean effects = !transaction.effects().isEmpty();
    Problem problem =
        Problem.at(transaction.begin(), "The transaction commits offsets but sends no records.")
            .withWhy(
                effects
                    ? "A write outside Kafka is not part of the transaction and is still repeated"
                        + " after a failure."
                    : "It costs extra requests and guarantees no more than a plain offset commit.")
            .withFix("Replace the transaction with consumer.commitSync() after processing.");
    for (Action.OffsetCommit commit : transaction.offsetCommits()) {
      problem = problem.withRelated(commit.site(), "commits offsets");
    }
    if (effects) {
      problem =
          problem.withRelated(transaction.effects().get(0).site(), "not part of the transaction");
    }
    return problem;
  }
}

package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.model.ConcurrentTransaction;
import dev.eoslint.analyzer.model.ConcurrentTransaction.Threads;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import java.util.List;

/**
 * A rule that reports transactions that several threads run on one producer.
 *
 * <p>Source: KIP-98 (a producer has one open transaction); class documentation of {@code
 * KafkaProducer}.
 */
@RuleInfo(
    name = "transactional-producer-shared-across-threads",
    title = "Threads share a transactional producer",
    since = "0.1.0",
    severity = Severity.ERROR,
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "threads"})
@Needs
public final class TransactionalProducerSharedAcrossThreads implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().concurrentTransactions().stream()
        .map(TransactionalProducerSharedAcrossThreads::problem)
        .toList();
  }

  private static Problem problem(ConcurrentTransaction transaction) {
    Problem problem =
        new HazardText(
                begins(transaction.threads()) + " begin transactions on the same producer.",
                "A producer has one transaction at a time. The second beginTransaction() fails, and an abort after that ends the transaction of the other thread.",
                "Hold a lock from beginTransaction() to the commit or abort.")
            .at(transaction.begin(), transaction.explanation())
            .withRelated(transaction.started(), role(transaction.threads()))
            .withProof(transaction.proof());
    return transaction
        .producer()
        .map(creation -> problem.withRelated(creation, "the producer"))
        .orElse(problem)
        .withPath(transaction.path());
  }

  private static String begins(Threads threads) {
    return switch (threads) {
      case TASKS -> "Several threads";
      case REQUESTS -> "Concurrent requests";
      case LISTENERS -> "Concurrent listener threads";
    };
  }

  private static String role(Threads threads) {
    return switch (threads) {
      case TASKS -> "starts the threads";
      case REQUESTS -> "handles requests";
      case LISTENERS -> "runs on several threads";
    };
  }
}

package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.ShortLivedProducer;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports a transactional producer that is created anew for each poll or request.
 *
 * <p>Source: {@code KafkaProducer}, class documentation (one producer is to be shared), {@code
 * initTransactions} (it fences and bumps the epoch).
 */
@RuleInfo(
    name = "producer-per-transaction",
    title = "New transactional producer for each transaction",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "each producer is closed again, and the run is not strict",
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "identity"})
@Needs
public final class ProducerPerTransaction implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().shortLivedProducers().stream()
        .filter(producer -> !isShared(producer, application))
        .map(seen -> {
          Problem problem = problem(seen, isFactory(seen, application));
          return isClosed(seen, application) ? problem.withEvidence(EvidenceClass.RISK) : problem;
        })
        .toList();
  }

  /** Producers that stay open with one id are reported by a stronger rule. */
  private static boolean isShared(ShortLivedProducer seen, KafkaApplication application) {
    return application.producers().stream()
        .filter(producer -> producer.creation().equals(seen.creation()))
        .map(Producer::copies)
        .anyMatch(
            copies -> copies instanceof Copies.Several several && several.proof().isComplete());
  }

  /** Returns whether each producer is closed again, so that it only costs time. */
  private static boolean isClosed(ShortLivedProducer seen, KafkaApplication application) {
    return application.producers().stream()
        .anyMatch(producer -> producer.creation().equals(seen.creation()) && producer.shortLived());
  }

  private static boolean isFactory(ShortLivedProducer seen, KafkaApplication application) {
    return application.producers().stream()
        .anyMatch(producer ->
            producer.creation().equals(seen.creation()) && producer.framework().managesClients());
  }

  private static Problem problem(ShortLivedProducer seen, boolean factory) {
    return Problem.at(
            seen.creation(),
            "A new transactional %s is created %s."
                .formatted(factory ? "producer factory" : "producer", seen.occasion()))
        .withWhy(
            factory
                ? "Each one creates a producer, with a thread and connections that stay open until the factory is destroyed."
                : "Each one opens new connections, waits for the transaction coordinator, and"
                    + " fences any running producer with the same id.")
        .withFix(
            factory
                ? "Create the factory and its template once, and keep them in a field. Threads can share them."
                : "Create the producer and call initTransactions() once, then reuse it. Abort after a failure, and hold a lock around each transaction if threads share it.")
        .withRelated(seen.cause(), "runs repeatedly")
        .withRelated(seen.begin(), "begins the transaction")
        .withPath(seen.path());
  }
}

package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RedundantWait;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports waits inside of transactions for what the commit waits for as well.
 *
 * <p>Source: {@code KafkaProducer.commitTransaction}: it flushes all records and throws if any of
 * them could not be sent.
 */
@RuleInfo(
    name = "redundant-flush-or-get-in-transaction",
    title = "Redundant flush() or get() in a transaction",
    since = "0.1.0",
    severity = Severity.INFO,
    confidence = Confidence.HIGH,
    kafkaVersions = "3.2 and later",
    tags = {"producer", "transactions", "performance"})
@Needs
public final class RedundantFlushOrGetInTransaction implements Rule {

  private static final KafkaVersion FAILS_THE_COMMIT = KafkaVersion.of(3, 2);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.sending().redundantWaits().stream()
        .filter(wait -> application.versions().at(wait.site()).isMinorOrLater(FAILS_THE_COMMIT))
        .map(RedundantFlushOrGetInTransaction::problem)
        .toList();
  }

  private static Problem problem(RedundantWait wait) {
    Problem problem =
        switch (wait.kind()) {
          case FLUSH ->
              Problem.at(wait.site(), "flush() is redundant inside a transaction.")
                  .withFix("Remove the flush() call.");
          case RESULT_OF_SEND ->
              Problem.at(
                      wait.site(),
                      "Waiting for each send in a transaction costs a round trip per record.")
                  .withFix("Call send() without waiting for its result.");
        };
    return problem
        .withWhy(
            "commitTransaction() waits for all records and, since Kafka 3.2, fails if any"
                + " send failed.")
        .withPath(wait.path());
  }
}

package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.AbandonedProducer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports producers that are given up with records in their buffer.
 *
 * <p>Source: {@code KafkaProducer.close}, which sends what is left, but without any time fails it;
 * the thread that sends otherwise is a daemon ({@code KafkaThread}) and ends with the process.
 */
@RuleInfo(
    name = "producer-not-closed",
    title = "Producer is not closed or flushed",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"producer", "durability"})
@Needs
public final class ProducerNotClosed implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.sending().abandoned().stream()
        .filter(abandoned -> PlainProducers.isPlain(abandoned.producer()))
        .map(ProducerNotClosed::problem)
        .toList();
  }

  private static Problem problem(AbandonedProducer abandoned) {
    return abandoned
        .closedAtOnce()
        .map(ProducerNotClosed::closedAtOnce)
        .orElseGet(() -> outOfReach(abandoned.producer().creation()))
        .withRelated(abandoned.send(), "this record may still be buffered");
  }

  private static Problem outOfReach(Site creation) {
    return Problem.at(creation, "The producer is neither closed nor flushed after its last send.")
        .withWhy("Buffered records are lost when the process exits.")
        .withFix(
            "Close the producer after its last send, with try-with-resources in the method that"
                + " uses it.");
  }

  private static Problem closedAtOnce(Site close) {
    return Problem.at(close, "The producer is closed with a zero timeout while sends are pending.")
        .withWhy("Buffered records are discarded.")
        .withFix("Call flush() first.");
  }
}

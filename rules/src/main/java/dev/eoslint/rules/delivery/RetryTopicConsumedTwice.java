package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard;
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
 * Reports listeners on a retry topic for which the framework has a consumer of its own.
 *
 * <p>Source: {@code RetryTopicConfigurer}, which registers an endpoint for each retry topic.
 */
@RuleInfo(
    name = "retry-topic-consumed-twice",
    title = "Retry topic has a second listener",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"consumer", "failures"})
@Needs
public final class RetryTopicConsumedTwice implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application
        .hazards(DeliveryHazard.SecondRetryConsumer.class)
        .map(RetryTopicConsumedTwice::problem)
        .toList();
  }

  private static Problem problem(DeliveryHazard.SecondRetryConsumer second) {
    return Problem.at(
            second.site(),
            "Listener reads the retry topic '%s', which the framework already consumes."
                .formatted(second.topic()))
        .withWhy(
            "In different consumer groups, both process each retried record. In the same group,"
                + " this listener takes records without the back-off.")
        .withFix(
            "Stop listening to this topic: @RetryableTopic calls the original listener for each"
                + " retry.")
        .withRelated(second.retries(), "creates and consumes the retry topic");
  }
}

package dev.eoslint.rules.streams;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.TopologyStep;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.TwoClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports a send in the code of a topology that does not go through the topology.
 *
 * <p>Source: KIP-129: a task writes its results with the producer of Kafka Streams.
 */
@RuleInfo(
    name = "streams-side-producer",
    title = "Separate producer inside a Streams topology",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the application is not exactly-once, or the topic is named for errors or auditing",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    tags = {"streams", "producer", "transactions"})
@Needs
public final class StreamsSideProducer implements Rule {

  private static final String FIX =
      "Write the record through the topology, with to() or context.forward() to a sink.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    TwoClusters clusters = new TwoClusters(application);
    for (TopologyStep step : application.streams().steps()) {
      Optional<Setting> exactlyOnce = Streams.exactlyOnceIn(step.module(), application);
      step.sends().stream()
          .map(send -> clusters.ofSend(send.site(), FIX).addTo(problem(send, step, exactlyOnce)))
          .forEach(problems::add);
    }
    return problems;
  }

  private static Problem problem(
      Action.Send send, TopologyStep step, Optional<Setting> exactlyOnce) {
    String consequence =
        exactlyOnce.isPresent()
            ? "The send is not part of the task's transaction: it survives an abort and is"
                + " duplicated on retry."
            : "The send is repeated when a failed task reprocesses its records.";
    Problem problem =
        Problem.at(
                send.site(),
                "%s() sends%s with a separate producer.".formatted(step.operator(), to(send)))
            .withWhy(consequence)
            .withRelated(step.entry(), "the topology step")
            .withPath(send.path())
            .withSeverity(
                exactlyOnce.isPresent() && !isSideTopic(send) ? Severity.WARNING : Severity.INFO);
    return exactlyOnce
        .map(setting -> problem.withRelated(setting.site(), "enables exactly-once"))
        .orElse(problem);
  }

  private static String to(Action.Send send) {
    return send.topic().text().map(" to topic '%s'"::formatted).orElse("");
  }

  private static boolean isSideTopic(Action.Send send) {
    return send.topic().text().filter(Guess.SIDE_TOPIC::matches).isPresent();
  }
}

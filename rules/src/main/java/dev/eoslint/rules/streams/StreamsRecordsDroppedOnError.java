package dev.eoslint.rules.streams;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.StreamsHandler;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports exception handlers that drop records.
 *
 * <p>Source: KIP-161, KIP-210, KIP-1033; KIP-1034 for the dead letter topic.
 */
@RuleInfo(
    name = "streams-records-dropped-on-error",
    title = "Streams exception handler drops records",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the handler is meant to continue, and the topology is neither exactly-once nor promised",
    confidence = Confidence.HIGH,
    tags = {"streams", "errors"})
@Needs
public final class StreamsRecordsDroppedOnError implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Streams.judgeEach(application, StreamsRecordsDroppedOnError::judge);
  }

  private static List<Problem> judge(Streams.Configured configured) {
    return StreamsHandler.in(
            configured.config(),
            configured.whole().keys(),
            configured.version(),
            configured.whole().streams().droppingHandlers())
        .stream()
        .filter(handler -> handler.certain() && handler.outcome() == StreamsHandler.Outcome.DROPS)
        .map(handler -> problem(handler, configured))
        .toList();
  }

  private static Problem problem(StreamsHandler handler, Streams.Configured configured) {
    Problem problem =
        Problem.at(
                handler.setting().site(),
                "Exception handler %s drops records that fail%s."
                    .formatted(handler.name(), configured.inProfile(handler.setting().key())))
            .withWhy("Their offsets are still committed, so the records are lost.")
            .withFix(remedy(handler) + ".");
    if (handler.code().isPresent()) {
      problem =
          problem.withRelated(
              handler.code().get(), recovers(handler) ? "keeps no record" : "always continues");
    }
    if (handler.idleTopic().isPresent()) {
      problem =
          problem.withRelated(
              handler.idleTopic().get().site(),
              handler.code().isPresent()
                  ? "does not apply to this handler"
                  : "ignored before Kafka Streams 4.2");
    }
    // Whoever names a dead-letter topic or a recoverer means to keep the records.
    boolean chosen = handler.idleTopic().isEmpty() && !recovers(handler);
    return configured
        .explained(problem)
        .withMitigationIf(chosen && configured.exactlyOnce().isEmpty(), Mitigation.DELIBERATE);
  }

  private static String remedy(StreamsHandler handler) {
    if (recovers(handler)) {
      return "Use a DeadLetterPublishingRecoverer";
    }
    return handler.idleTopic().isPresent() && handler.code().isEmpty()
        ? "Upgrade to Kafka Streams 4.2 or later"
        : "Use a handler that writes to a dead-letter topic";
  }

  private static boolean recovers(StreamsHandler handler) {
    return Streams.text(handler.setting()).startsWith("org.springframework.kafka.");
  }
}

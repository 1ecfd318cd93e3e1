package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnobservedSend;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ProvenHarms;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports sends whose failure is ignored.
 *
 * <p>Source: {@code KafkaProducer.send} and {@code flush}: a record that cannot be delivered
 * completes its future and its callback with an exception, and nothing else.
 */
@RuleInfo(
    name = "unchecked-send",
    title = "Send failure is ignored",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "nothing depends on the delivery, acks is 0, or the topic is named for logs, metrics or traces",
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    evidence = {
      EvidenceClass.UNCHECKED_SEND,
      EvidenceClass.SWALLOWED_SEND,
      EvidenceClass.PRECAUTION,
      EvidenceClass.UNCONFIRMED,
      EvidenceClass.RISK
    },
    tags = {"producer", "durability"})
@Needs(
    value = FlowTrait.TRANSACTION,
    forInfos = {FlowTrait.CONSUMER, FlowTrait.SENDER})
public final class UncheckedSend implements Rule {

  /** One finding covers the sends of a producer in a file that matter equally. */
  private record Cause(Site producer, String file, boolean reliedOn) {}

  @Override
  public List<Problem> judge(KafkaApplication application) {
    ProvenHarms harms =
        new ProvenHarms(
            application,
            ProvenHarm.Kind.UNCONFIRMED_SEND,
            ProvenHarm.Kind.UNOBSERVED_SEND,
            ProvenHarm.Kind.MARKED_UNSENT);
    List<Problem> problems =
        new ArrayList<>(
            harms.problems(harm ->
                Stream.concat(
                    ofIgnoredFuture(harm, application),
                    SendProblems.misleading(application, harm.site()::equals))));
    SendProblems.misleading(application, send -> !harms.isAt(send)).forEach(problems::add);
    return problems;
  }

  /** A send of kafka-clients without a callback is described with its producer. */
  private static Stream<Problem> ofIgnoredFuture(ProvenHarm harm, KafkaApplication application) {
    return application.sending().unchecked().stream()
        .filter(send -> send.site().equals(harm.site()) && send.callback().isEmpty())
        .map(send -> problem(send, dependency(send, application)));
  }

  private static Optional<DeliveryDependency> dependency(
      UnobservedSend send, KafkaApplication application) {
    return application.sending().dependencies().stream()
        .filter(each -> each.send().equals(send.site()))
        .min(Comparator.comparing(DeliveryDependency::kind));
  }

  private static Problem problem(UnobservedSend send, Optional<DeliveryDependency> dependency) {

    Problem problem = dependency.map(step -> reliedOn(send, step)).orElseGet(() -> unnoticed(send));
    return problem
        .withRelated(send.producer().creation(), "the producer")
        .withPath(send.path())
        .withCause(
            new Cause(send.producer().creation(), send.site().file(), dependency.isPresent()));
  }

  private static Problem reliedOn(UnobservedSend send, DeliveryDependency step) {
    String clause = step.kind().clause();
    return Problem.at(
            send.site(),
            "The result of send() can go unchecked, so %s even if the send fails."
                .formatted(clause))
        .withWhy("The record is lost for good: neither flush() nor close() reports a failed send.")
        .withFix(
            "Call get() on each returned future before %s, and stop if it throws."
                .formatted(clause))
        .withRelated(step.site(), clause);
  }

  private static Problem unnoticed(UnobservedSend send) {
    return Problem.at(send.site(), "The result of send() can go unchecked.")
        .withWhy("A failed send goes unnoticed: neither flush() nor close() reports it.")
        .withFix("Call get() on the returned future on every path.");
  }
}

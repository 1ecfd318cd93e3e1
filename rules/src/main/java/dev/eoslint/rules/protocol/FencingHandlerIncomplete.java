package dev.eoslint.rules.protocol;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ProducerState;
import dev.eoslint.analyzer.model.Proof;
import dev.eoslint.analyzer.model.SwallowedFencing;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports handlers that take {@code ProducerFencedException} for the only error after
 * which a producer cannot go on.
 *
 * <p>Source: KIP-588 ({@code InvalidProducerEpochException} since 2.7), KIP-890, KIP-1050.
 */
@RuleInfo(
    name = "fencing-handler-incomplete",
    title = "Fencing handler misses InvalidProducerEpochException",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = {EvidenceClass.UNPROVEN, EvidenceClass.RISK},
    confidence = Confidence.MEDIUM,
    kafkaVersions = "2.7 and later",
    tags = {"producer", "transactions", "errors"})
@Needs
public final class FencingHandlerIncomplete implements Rule {

  private static final KafkaVersion TWO_ERRORS = KafkaVersion.of(2, 7);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return application.protocol().swallowedFencings().stream()
        .filter(fencing -> application.versions().at(fencing.abort()).isMinorOrLater(TWO_ERRORS))
        .map(fencing -> problem(fencing).withProof(proofOfReuse(fencing, application)))
        .toList();
  }

  /** One fencing fails both the first call and the abort, so the two failures count as one. */
  private static Proof proofOfReuse(SwallowedFencing fencing, KafkaApplication application) {
    return application.protocol().calls().stream()
        .filter(call -> fencing.next().equals(Optional.of(call.site())))
        .flatMap(call ->
            call.before(ProducerState.Failed.class).stream()
                .filter(failed -> failed.call().equals(fencing.abort()))
                .map(call::proofOf))
        .map(proof -> proof == Proof.SEVERAL_FAILURES ? Proof.COMPLETE : proof)
        .reduce(Proof::or)
        .orElse(Proof.COMPLETE);
  }

  private static Problem problem(SwallowedFencing fencing) {
    Problem problem =
        Problem.at(
                fencing.abort(),
                "Fencing goes unnoticed when it surfaces as InvalidProducerEpochException.")
            .withWhy(
                ("Since Kafka 2.7, a fenced producer can get that exception too. This abort"
                        + " then fails, and the catch of %s ignores it.")
                    .formatted(fencing.swallowed().simpleName()))
            .withFix("If abortTransaction() throws, close the producer and stop.")
            .withRelated(fencing.fallback().handler(), "catches all other errors")
            .withRelated(fencing.swallowed().handler(), "ignores the failed abort");
    return fencing
        .next()
        .map(next -> problem.withRelated(next, "reuses the producer"))
        .orElse(problem);
  }
}

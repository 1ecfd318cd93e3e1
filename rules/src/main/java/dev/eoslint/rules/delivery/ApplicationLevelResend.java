package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard.ProvenHarm;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.RepeatedSend;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.ProvenHarms;
import java.util.ArrayList;
import java.util.List;

/**
 * A rule that reports records that are sent again after a failed send.
 *
 * <p>Source: the class documentation of {@code KafkaProducer}: idempotence covers the retries of
 * the client itself, and a record that the application sends again gets a new sequence number.
 */
@RuleInfo(
    name = "application-level-resend",
    title = "Application resends a failed record",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "the producer is not transactional, and its pipeline has no transaction or promise",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    showsFailure = true,
    tags = {"producer", "idempotence"})
@Needs({FlowTrait.TRANSACTION, FlowTrait.POLL_LOOP})
public final class ApplicationLevelResend implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>(ofPlainProducers(application));
    problems.addAll(
        new ProvenHarms(
                application,
                ProvenHarm.Kind.RETRIED_IN_TRANSACTION,
                ProvenHarm.Kind.RECOMMITTED,
                ProvenHarm.Kind.REPLAYED)
            .problems());
    return problems;
  }

  private static List<Problem> ofPlainProducers(KafkaApplication application) {
    return application.sending().repeated().stream()
        .filter(send -> PlainProducers.isPlain(send.producer()))
        .map(send -> problem(send, application))
        .toList();
  }

  private static Problem problem(RepeatedSend send, KafkaApplication application) {
    Problem problem =
        Problem.at(send.site(), "The application sends the same record again after a failed send.")
            .withWhy(
                "The first attempt may have been written. Idempotence only covers the producer's"
                    + " own retries, so the record can be duplicated and reordered.")
            .withFix(
                "Remove the retry, and raise %s if the producer should keep trying for longer."
                    .formatted(application.versions().retryLimitAt(send.site())));
    if (!send.first().equals(send.site())) {
      problem = problem.withRelated(send.first(), "the send that failed");
    }
    if (!send.failure().equals(send.site())) {
      problem = problem.withRelated(send.failure(), "detects the failure");
    }
    return problem.withPath(send.path()).withMitigation(Mitigation.DELIBERATE);
  }
}

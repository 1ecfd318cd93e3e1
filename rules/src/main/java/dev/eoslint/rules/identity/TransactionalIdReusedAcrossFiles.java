package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports a constant transactional id that two services have.
 *
 * <p>Source: KIP-98: the coordinator takes two producers with one id for one producer.
 */
@RuleInfo(
    name = "transactional-id-reused-across-files",
    title = "Services share a transactional id",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "deployment files run both services",
    confidence = Confidence.MEDIUM,
    tags = {"producer", "transactions", "identity"})
public final class TransactionalIdReusedAcrossFiles implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Identities identities = new Identities(application);
    List<Problem> problems = new ArrayList<>();
    for (Identities.Identified identified : identities.constant()) {
      Optional<Identities.Identified> other = identities.reusedBy(identified);
      if (other.isPresent() && identified.isOfJob()) {
        problems.add(JobPrefixes.reused(identified, other.get(), application));
      } else if (other.isPresent()) {
        boolean deployed =
            identities.isDeployed(identified.module())
                && identities.isDeployed(other.get().module());
        problems.add(problem(identified, other.get(), deployed));
      }
    }
    return problems;
  }

  private static Problem problem(
      Identities.Identified identified, Identities.Identified other, boolean deployed) {
    TransactionalIdentity identity = identified.identity();
    String services =
        identity.site().equals(other.identity().site())
            ? "the services in '%s' and '%s'"
                .formatted(identified.module().root(), other.module().root())
            : "this service and the one configured in '%s'"
                .formatted(other.identity().site().file());
    Problem problem =
        Problem.at(
                identity.site(),
                "%s is also used by another service.".formatted(IdentityText.subject(identity)))
            .withWhy(
                "On one cluster, %s fence each other, which aborts their open transactions."
                    .formatted(services))
            .withFix(
                "Build the id from the service name and a part that is unique to each instance.");
    return problem
        .withSeverity(deployed ? Severity.ERROR : Severity.WARNING)
        .withConfidence(deployed ? Confidence.HIGH : Confidence.MEDIUM)
        .withRelated(other.identity().site(), "the other service sets it here")
        .withRelated(identified.producer().creation(), "the producer");
  }
}

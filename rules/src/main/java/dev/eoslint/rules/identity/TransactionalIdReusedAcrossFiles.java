package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Peers;
import dev.eoslint.analyzer.model.Servers;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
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
    infoIf = "another job of the module has the warning for the same prefix",
    confidence = Confidence.MEDIUM,
    fixable = true,
    tags = {"producer", "transactions", "identity"})
@Needs
public final class TransactionalIdReusedAcrossFiles implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Identities identities = new Identities(application);
    List<Problem> problems = new ArrayList<>();
    for (Identities.Identified identified : identities.constant()) {
      Optional<Identities.Identified> other = identities.reusedBy(identified);
      if (other.isPresent() && identified.isOfJob()) {
        // The first of a module's jobs has the warning, with the other one related.
        boolean repeats =
            other.get().module().equals(identified.module())
                && other.get().identity().site().compareTo(identified.identity().site()) < 0;
        problems.add(
            JobPrefixes.reused(identified, other.get(), application)
                .withSeverity(repeats ? Severity.INFO : Severity.WARNING));
      } else if (other.isPresent()) {
        boolean deployed =
            identities.isDeployed(identified.module())
                && identities.isDeployed(other.get().module());
        Problem problem = problem(identified, other.get(), deployed, application);
        problems.add(
            takesHostName(other.get()) && identified.fencingById(application).isEmpty()
                ? PerInstanceId.offer(problem, identified, identities, application)
                : problem);
      }
      for (Peers.Fact<Service.Id> peer : identities.reusedByPeers(identified)) {
        problems.add(
            problem(identified, peer, identities.isDeployed(identified.module()), application));
      }
    }
    return problems;
  }

  /**
   * A fix of one service alone would leave the other with a hard-coded id, as in a client's own
   * file.
   */
  private static boolean takesHostName(Identities.Identified service) {
    return service.identity().assignment().isInCode()
        || service.producer().framework().managesClients();
  }

  private static Problem problem(
      Identities.Identified identified,
      Identities.Identified other,
      boolean deployed,
      KafkaApplication application) {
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
            .withFix(fix(identified, application));
    return problem
        .withSeverity(deployed ? Severity.ERROR : Severity.WARNING)
        .withConfidence(deployed ? Confidence.HIGH : Confidence.MEDIUM)
        .withRelated(other.identity().site(), "the other service sets it here")
        .withRelated(identified.producer().creation(), "the producer");
  }

  private static String fix(Identities.Identified identified, KafkaApplication application) {
    return identified.fencingById(application).isPresent()
        ? "Put the service name into the id. Add no part for each instance, since only the id fences the old owner of a partition here."
        : "Build the id from the service name and a part that is unique to each instance.";
  }

  /** The files of two repositories do not show one cluster unless they name the same broker. */
  private static Problem problem(
      Identities.Identified identified,
      Peers.Fact<Service.Id> peer,
      boolean deployed,
      KafkaApplication application) {
    boolean certain =
        deployed
            && peer.deployed()
            && !identified.isOfJob()
            && peer.what().servers().shareRemoteWith(Servers.of(identified.producer()));
    return Problem.at(
            identified.identity().site(),
            "%s is also used by the service '%s'."
                .formatted(IdentityText.subject(identified.identity()), peer.service()))
        .withWhy(
            "On one cluster, the two services fence each other, which aborts their open transactions.")
        .withFix(identified.isOfJob() ? JobPrefixes.OWN_PREFIX : fix(identified, application))
        .withSeverity(certain ? Severity.ERROR : Severity.WARNING)
        .withConfidence(certain ? Confidence.HIGH : Confidence.MEDIUM)
        .withRelated(peer.site(), peer.label("has the same id"))
        .withRelated(identified.producer().creation(), "the producer");
  }
}

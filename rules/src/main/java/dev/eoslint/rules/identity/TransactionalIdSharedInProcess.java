package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;

/**
 * A rule that reports one transactional id on several producers of one process.
 *
 * <p>Source: KIP-98: {@code initTransactions} of one producer fences the others of the same id.
 */
@RuleInfo(
    name = "transactional-id-shared-in-process",
    title = "Producers in one process share a transactional id",
    since = "0.1.0",
    severity = Severity.ERROR,
    evidence = EvidenceClass.UNPROVEN,
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"producer", "transactions", "identity"})
@Needs
public final class TransactionalIdSharedInProcess implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Identities identities = new Identities(application);
    List<Identities.Identified> constant = identities.sharedByReplicas();
    // Without a proof, the rules on constant ids speak of the same line, and they need none.
    return identities.shared().stream()
        .filter(shared ->
            shared.several().proof().isComplete() || !constant.contains(shared.identified()))
        .map(shared -> problem(shared, identities, application).withProof(shared.several().proof()))
        .toList();
  }

  private static Problem problem(
      Identities.Shared shared, Identities identities, KafkaApplication application) {
    return shared.identified().isOfJob()
        ? JobPrefixes.shared(shared, application)
        : PerInstanceId.offerNumbers(
            problem(shared, application), shared.identified(), identities, application);
  }

  private static Problem problem(Identities.Shared shared, KafkaApplication application) {
    TransactionalIdentity identity = shared.identified().identity();
    return Problem.at(
            identity.site(),
            "%s is shared by several producers in one process."
                .formatted(IdentityText.subject(identity)))
        .withWhy(
            "Each new producer fences the previous one and aborts its transaction: %s."
                .formatted(shared.several().explanation()))
        .withFix(fix(shared.identified(), application))
        .withRelated(shared.several().site(), shared.several().explanation())
        .withRelated(shared.identified().producer().creation(), "the producer");
  }

  private static String fix(Identities.Identified identified, KafkaApplication application) {
    if (identified.identity().prefix()) {
      return "Give each producer factory its own prefix.";
    }
    return identified.fencingById(application).isPresent()
        ? "Give each producer its own stable transactional.id that names its input partition, since only the id fences a zombie here."
        : "Give each producer its own transactional.id, for example by appending the worker index.";
  }
}

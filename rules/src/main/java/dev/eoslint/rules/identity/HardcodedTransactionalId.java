package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule that reports a constant transactional id where nothing tells how many instances run.
 *
 * <p>Source: KIP-98: instances with one id fence one another.
 */
@RuleInfo(
    name = "hardcoded-transactional-id",
    title = "Hard-coded transactional id",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "a deployment file for production runs one instance and stops it before an update, or the id is a framework's default, the prefix in a shared Flink sink, or unique only by a placeholder that nothing is seen to replace",
    confidence = Confidence.MEDIUM,
    fixable = true,
    tags = {"producer", "transactions", "identity"})
@Needs
public final class HardcodedTransactionalId implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Identities identities = new Identities(application);
    return Stream.concat(constants(identities, application), unresolved(identities, application))
        .toList();
  }

  /** A start script may fill the file in, so this is no proof, even with replicas. */
  private static Stream<Problem> unresolved(Identities identities, KafkaApplication application) {
    return identities.all().stream()
        .filter(each -> each.identity().unresolved() && !identities.isShared(each))
        .filter(each -> !each.producer().framework().managesClients())
        .filter(each ->
            each.producer().configs().stream()
                .allMatch(config -> !config.mentions("config.providers")))
        .map(each ->
            Problem.at(
                    each.identity().site(),
                    "Nothing is seen to replace the placeholder in this transactional id.")
                .withSeverity(Severity.INFO)
                .withWhy(
                    "The code loads the file as it is. Unless a start script fills it in, all"
                        + " instances have the same id and fence each other.")
                .withFix(
                    FencingById.adviceOr(
                        "Append the unique part in code instead: " + IdSuffix.HOST_IN_JAVA,
                        each.identity(),
                        each.producer(),
                        application))
                .withRelated(each.producer().creation(), "the producer"));
  }

  private static Stream<Problem> constants(Identities identities, KafkaApplication application) {
    return identities.sharedByReplicas().stream()
        .filter(each -> identities.scaledDeployment(each).isEmpty())
        .filter(each -> !identities.isShared(each))
        .filter(each -> identities.reusedBy(each).isEmpty())
        .filter(each -> identities.reusedByPeers(each).isEmpty())
        .flatMap(each ->
            each.isOfJob()
                ? JobPrefixes.constant(each, application).stream()
                : Stream.of(
                    PerInstanceId.offer(
                        problem(each, identities, application)
                            .withSeverity(severity(each, identities)),
                        each,
                        identities,
                        application)));
  }

  /**
   * One instance that never overlaps with its successor shows that nothing is wrong yet. A
   * framework's default id needs replicas to be worth more than a note.
   */
  private static Severity severity(Identities.Identified identified, Identities identities) {
    return identities.isCountedExactly(identified.module()) || identified.isByDefault()
        ? Severity.INFO
        : Severity.WARNING;
  }

  private static Problem problem(
      Identities.Identified identified, Identities identities, KafkaApplication application) {
    TransactionalIdentity identity = identified.identity();
    return Problem.at(
            identity.site(),
            "%s is the same in every instance%s."
                .formatted(
                    IdentityText.subject(identified),
                    identified.byDefaults().isPresent()
                            || !identity.followsGroupId(identified.module(), application)
                        ? IdentityText.unlessSet(identified)
                        : " of the consumer group"))
        .withWhy(
            IdentityText.assumption(identified)
                + "Two instances, even in a rolling update, fence each other and their transactions abort.")
        .withFix(IdentityText.perInstanceFix(identified, identities))
        .withRelated(identified.producer().creation(), "the producer");
  }
}

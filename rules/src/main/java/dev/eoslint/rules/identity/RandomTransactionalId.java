package dev.eoslint.rules.identity;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Deployment;
import dev.eoslint.analyzer.model.FencingById;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A rule that reports a transactional id that is new at each start.
 *
 * <p>Source: KIP-98 (fencing and clean-up by id), KIP-447 (fencing by group generation, which makes
 * a random id acceptable).
 */
@RuleInfo(
    name = "random-transactional-id",
    title = "Transactional id changes on every restart",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "the producer is not a Flink sink, and it sends no offsets or its consumer group fences zombies",
    confidence = Confidence.HIGH,
    tags = {"producer", "transactions", "identity"})
@Needs
public final class RandomTransactionalId implements Rule {

  /** The timeout that Kafka Streams sets, in milliseconds ({@code StreamsConfig}). */
  private static final long SHORT = 10_000;

  private static final String BLOCKS_CONSUMERS =
      "A transaction left open by a crash blocks read_committed consumers until it" + " times out.";
  private static final String USE_STABLE_ID =
      "Use an id that is unique to each instance and survives restarts, such as a"
          + " StatefulSet pod name";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Identities identities = new Identities(application);
    Set<Site> fenced = producersFencedByGroup(application);
    return identities.all().stream()
        .flatMap(each ->
            (randomPart(each.identity()).isPresent()
                    ? problem(each, fenced, application)
                    : ofRenamedPods(each, identities, fenced, application))
                .stream())
        .toList();
  }

  /** A pod keeps its name when its container starts again; one that replaces it gets another. */
  private static Optional<Problem> ofRenamedPods(
      Identities.Identified identified,
      Identities identities,
      Set<Site> fenced,
      KafkaApplication application) {
    return !holdsNameOfPod(identified.identity().value())
            || toleratesNewIds(identified, fenced, application)
        ? Optional.empty()
        : identities
            .renamingDeployment(identified)
            .map(deployment -> renamed(identified, deployment));
  }

  /** Returns whether zombies are fenced by their group, or their transactions end soon. */
  static boolean toleratesNewIds(
      Identities.Identified identified, Set<Site> fenced, KafkaApplication application) {
    return fenced.contains(identified.producer().creation())
        || isFencedByContainer(identified, application)
        || ConfiguredClient.of(identified.producer(), application).stream()
            .anyMatch(RandomTransactionalId::isShort);
  }

  /** Listener containers of Spring send offsets with the metadata of their consumers. */
  private static boolean isFencedByContainer(
      Identities.Identified identified, KafkaApplication application) {
    return identified.identity().prefix()
        && application.transactions().stream()
            .filter(scope ->
                scope.producer().map(Producer::module).stream()
                    .allMatch(identified.module()::equals))
            .anyMatch(scope -> scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER);
  }

  private static boolean isShort(ConfiguredClient configured) {
    return configured
        .stated(Keys.TRANSACTION_TIMEOUT)
        .filter(timeout -> timeout.number().orElse(Long.MAX_VALUE) <= SHORT)
        .isPresent();
  }

  private static boolean holdsNameOfPod(Value value) {
    return value instanceof Value.Composite composite
        ? composite.parts().stream().anyMatch(RandomTransactionalId::holdsNameOfPod)
        : value instanceof Value.PerInstance perInstance && perInstance.nameOfPod();
  }

  private static Problem renamed(Identities.Identified identified, Deployment deployment) {
    TransactionalIdentity identity = identified.identity();
    return Problem.at(
            identity.site(),
            "%s changes whenever a pod of '%s' is replaced."
                .formatted(IdentityText.subject(identity), deployment.name()))
        .withWhy(BLOCKS_CONSUMERS)
        .withFix("Run the application as a StatefulSet" + orShortenTimeout(identified.producer()))
        .withSeverity(Severity.INFO)
        // Our own advice leads to such an id, so this is only a hint.
        .withConfidence(Confidence.LOW)
        .withRelated(deployment.site(), "the deployment")
        .withRelated(identified.producer().creation(), "the producer");
  }

  private static Optional<Value.Random> randomPart(TransactionalIdentity identity) {
    Value value = identity.value();
    if (value instanceof Value.Random random) {
      return Optional.of(random);
    } else if (value instanceof Value.Composite composite) {
      return composite.parts().stream()
          .filter(Value.Random.class::isInstance)
          .map(Value.Random.class::cast)
          .findFirst();
    }
    return Optional.empty();
  }

  /**
   * Returns where the producers are created whose transactions all commit offsets with the metadata
   * of their consumer: then zombies are fenced by the generation of the group (KIP-447).
   */
  static Set<Site> producersFencedByGroup(KafkaApplication application) {
    Map<Site, Boolean> fenced = new HashMap<>();
    for (TransactionScope scope : application.transactions()) {
      scope
          .producer()
          .ifPresent(producer ->
              fenced.merge(producer.creation(), commitsWithMetadata(scope), Boolean::logicalAnd));
    }
    fenced.values().removeIf(all -> !all);
    return fenced.keySet();
  }

  private static boolean commitsWithMetadata(TransactionScope scope) {
    return (scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER
            && scope.offsetCommits().stream()
                .noneMatch(commit -> commit.means() == Action.Means.TRANSACTION_WITH_GROUP_ID))
        || scope.offsetCommits().stream()
            .anyMatch(commit -> commit.means() == Action.Means.TRANSACTION_WITH_GROUP_METADATA);
  }

  private static Optional<Problem> problem(
      Identities.Identified identified, Set<Site> fenced, KafkaApplication application) {
    if (identified.isOfJob()) {
      return Optional.of(
          unfenced(identified, "Use a constant prefix that no other sink on the cluster has."));
    }
    Optional<FencingById> fencing = identified.fencingById(application);
    if (fencing.isPresent()) {
      return Optional.of(unfenced(identified, fencing.get().advice()));
    } else if (!fenced.contains(identified.producer().creation())) {
      // A zombie that commits no offsets repeats no record of its successor.
      return Optional.of(unfenced(identified, USE_STABLE_ID + ".").withSeverity(Severity.INFO));
    }
    return endsSoon(identified.producer(), application)
        ? Optional.empty()
        : Optional.of(fencedByGroup(identified));
  }

  /** Then the transaction of an instance that died holds nobody up for long. */
  private static boolean endsSoon(Producer producer, KafkaApplication application) {
    return ConfiguredClient.of(producer, application).stream()
        .allMatch(configured ->
            configured
                .amount(Keys.TRANSACTION_TIMEOUT)
                .filter(timeout -> timeout.number() > SHORT)
                .isEmpty());
  }

  /** What another file makes random is reported where it does. */
  private static Problem problem(Identities.Identified identified, String message) {
    Site setting = identified.identity().site();
    Site producer = identified.producer().creation();
    return randomPart(identified.identity())
        .flatMap(Value.Random::innermostOrigin)
        .filter(origin -> !origin.file().equals(setting.file()))
        .map(origin -> Problem.at(origin, message).withRelated(setting, "the setting"))
        .orElseGet(() -> Problem.at(setting, message))
        .withRelated(producer, "the producer");
  }

  private static Problem fencedByGroup(Identities.Identified identified) {
    return problem(
            identified,
            "%s changes on every restart.".formatted(IdentityText.subject(identified.identity())))
        .withWhy(BLOCKS_CONSUMERS + " The consumer group still fences zombies.")
        .withFix(USE_STABLE_ID + orShortenTimeout(identified.producer()))
        .withSeverity(Severity.INFO);
  }

  private static Problem unfenced(Identities.Identified identified, String fix) {
    TransactionalIdentity identity = identified.identity();
    String evidence = randomPart(identity).map(Value.Random::evidence).orElse("");
    return problem(
            identified, "%s changes on every restart.".formatted(IdentityText.subject(identity)))
        .withWhy(
            "With %s in the id, a restart does not fence the old producer. %s"
                .formatted(evidence, BLOCKS_CONSUMERS))
        .withFix(fix);
  }

  private static String orShortenTimeout(Producer producer) {
    SettingFix timeout =
        SettingFix.set(producer, producer.configs().get(0), Keys.TRANSACTION_TIMEOUT, SHORT);
    return ", or %s if every transaction finishes well within that time."
        .formatted(timeout.clause());
  }
}

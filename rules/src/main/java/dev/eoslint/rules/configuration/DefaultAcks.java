package dev.eoslint.rules.configuration;

import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ConfiguredClient;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.Profiles;
import dev.eoslint.rules.setting.Stated;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A producer that gets {@code acks=1} from its framework, because the application sets nothing.
 *
 * <p>Its problems are never errors: an environment that is not in the sources may set the key.
 */
record DefaultAcks(ConfiguredClient producer, FrameworkDefault acks) {

  /** Returns the transactional producers, which Kafka refuses to create. */
  static Stream<Problem> againstTransactions(KafkaApplication application) {
    return all(application)
        .filter(each -> each.producer.isTransactional())
        .flatMap(each ->
            each.producer.transactionalId().stream()
                .map(id -> each.conflict(id.site(), each.message(" on a transactional producer"))));
  }

  /** Returns the producers that ask for idempotence, which Kafka refuses to create. */
  static Stream<Problem> againstIdempotence(KafkaApplication application) {
    return all(application)
        .filter(each -> !each.producer.mayBeTransactional())
        .flatMap(each ->
            each.idempotence().stream()
                .map(on ->
                    each.conflict(
                        on.setting().site(),
                        each.message(", which conflicts with enable.idempotence=true"))));
  }

  /** Returns the producers that run and can lose records. Those of a module share one cause. */
  static Stream<Problem> withoutReplication(KafkaApplication application) {
    return all(application)
        .filter(each -> !each.producer.mayBeTransactional() && each.idempotence().isEmpty())
        .filter(each -> !each.isAskedForElsewhere() && !Importance.isLittle(each.producer))
        .sorted(Comparator.comparing(each -> each.dependency().isEmpty()))
        .map(each -> each.leaderOnly().withCause(each.producer.client().module()));
  }

  private static Stream<DefaultAcks> all(KafkaApplication application) {
    return ConfiguredClient.producers(application).stream()
        .filter(producer ->
            application.effective(producer.client(), producer.config(), Keys.ACKS)
                instanceof Effective.DefaultApplies)
        .flatMap(producer ->
            producer.config().frameworkDefaults().stream()
                .filter(each -> each.key().equals(Keys.ACKS) && each.value().equals("1"))
                .map(each -> new DefaultAcks(producer, each)));
  }

  private Optional<Stated> idempotence() {
    return producer.stated(Keys.IDEMPOTENCE).filter(on -> on.is(true));
  }

  /** A setting in the wrong place has a finding of its own, which says more. */
  private boolean isAskedForElsewhere() {
    return producer
        .config()
        .ignoredSetting(Keys.ACKS)
        .flatMap(ignored -> Stated.of(ignored.setting()))
        .filter(wanted -> wanted.is("all", "-1"))
        .isPresent();
  }

  private Optional<DeliveryDependency> dependency() {
    List<DeliveryDependency> steps = producer.application().sending().dependencies();
    return steps.stream()
        .filter(step -> step.producer().filter(producer.creation()::equals).isPresent())
        .findFirst();
  }

  private FixIntent intent() {
    return FixIntent.set(producer.client(), producer.config(), Keys.ACKS, "all");
  }

  private String message(String rest) {
    return "acks defaults to 1%s%s."
        .formatted(Profiles.inProfile(producer.client(), producer.config(), Keys.ACKS), rest);
  }

  private Problem conflict(Site site, String message) {
    Problem explained =
        Problem.at(site, message)
            .withSeverity(Severity.WARNING)
            .withWhy(
                acks.explanation() + ", so creating the producer fails with a ConfigException.")
            .withFix(producer.set(Keys.ACKS, "all").text())
            .withIntent(intent());
    return producer
        .config()
        .ignoredSetting(Keys.ACKS)
        .map(ignored ->
            explained.withRelated(ignored.setting().site(), "does not reach the producer"))
        .orElse(explained);
  }

  private Problem leaderOnly() {
    Problem problem =
        Problem.at(
                producer.config().siteOfMissing(producer.creation()),
                message(", so the producer does not wait for replication"))
            .withWhy(
                acks.explanation()
                    + ". An acknowledged record is lost if the leader fails before replicating it.")
            .withFix(producer.set(Keys.ACKS, "all").text())
            .withIntent(intent());
    return dependency()
        .map(step ->
            problem.withSeverity(Severity.WARNING).withRelated(step.site(), step.kind().clause()))
        .orElseGet(() -> problem.withSeverity(Severity.INFO));
  }
}

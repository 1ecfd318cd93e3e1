package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.project.NewerRelease;
import dev.eoslint.analyzer.rule.Circumstance;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lowers the findings that rest on a framework whose release is newer than the supported ones. Such
 * a release may have other defaults, or annotations that begin a transaction, so what its dialect
 * says of it proves nothing.
 */
record NewerReleases(List<NewerRelease> releases, KafkaApplication application) {
  private static final String TRANSACTIONAL_ID = "transactional.id";

  /** The rules of the four checks that judge a call, in a transaction that the author asked for. */
  private static final Set<String> HEADLINE_CALLS =
      Set.of("external-effect-in-transaction", "database-commit-in-transaction");

  /** Returns the problem with a lower severity and the reason, if it rests on such a release. */
  Problem weigh(Problem problem, RuleDescription rule) {
    Severity severity = problem.severity().orElse(rule.severity());
    if (severity == Severity.INFO
        || rule.tags().contains("broker")
        || rule.tags().contains("guarantees")) {
      return problem;
    }
    return releases.stream()
        .filter(release -> restsOn(release, problem))
        .findFirst()
        .map(release ->
            lowered(
                problem,
                severity,
                isWrittenDown(problem, rule) ? Severity.WARNING : Severity.INFO,
                release))
        .orElse(problem);
  }

  private static Problem lowered(
      Problem problem, Severity from, Severity to, NewerRelease release) {
    String reason =
        "This is only %s because %s is newer than the supported releases, and may behave differently."
            .formatted(to == Severity.INFO ? "an info" : "a warning", release.release());
    return from == to
        ? problem
        : problem
            .withSeverity(to)
            .withCircumstance(Circumstance.NEWER_RELEASE)
            .withWhy((problem.why() + " " + reason).strip());
  }

  /**
   * A problem in the application rests on the release, unless it is seen to concern other clients.
   */
  private boolean restsOn(NewerRelease release, Problem problem) {
    if (placesOf(problem).map(Site::file).noneMatch(release.isInApplication())) {
      return false;
    }
    Predicate<Framework> newer = release.frameworks()::contains;
    Predicate<Framework> other = newer.negate();
    Set<Framework> here = frameworksAt(problem.site());
    Set<Framework> concerned =
        here.isEmpty()
            ? placesOf(problem)
                .flatMap(place -> frameworksAt(place).stream())
                .collect(Collectors.toSet())
            : here;
    // A listener of the newer framework may run code that drives a plain producer by itself.
    return !isCallOfPlainProducer(problem.site(), other)
        && (concerned.isEmpty() || concerned.stream().anyMatch(newer));
  }

  private boolean isCallOfPlainProducer(Site place, Predicate<Framework> isSupported) {
    return isSupported.test(Framework.KAFKA_CLIENTS)
        && application.protocol().calls().stream()
            .filter(call -> call.site().equals(place))
            .anyMatch(
                call -> call.producer().map(Producer::framework).stream().allMatch(isSupported));
  }

  private Set<Framework> frameworksAt(Site place) {
    return Stream.concat(
            clientsAt(place),
            application.flows().stream()
                .filter(flow -> FlowPlaces.bearsOn(place, flow))
                .flatMap(flow -> flow.consumer().stream()))
        .map(Client::framework)
        .collect(Collectors.toSet());
  }

  private Stream<Client> clientsAt(Site place) {
    return application.clients().stream().filter(client -> FlowPlaces.setsUp(place, client));
  }

  /** Returns whether it is one of the four mistakes, and no default of the framework causes it. */
  private boolean isWrittenDown(Problem problem, RuleDescription rule) {
    String key = MainSetting.judgedBy(rule.name()).map(MainSetting::key).orElse(null);
    return key == null
        ? HEADLINE_CALLS.contains(rule.name())
        : application.clients().stream()
            .flatMap(client -> placesSetting(key, client))
            .anyMatch(place -> place.contains(problem.site()));
  }

  private static Stream<Site> placesSetting(String key, Client client) {
    Stream<Site> settings =
        client.configs().stream()
            .flatMap(config -> config.lastSetting(key).stream())
            .flatMap(setting ->
                Stream.concat(Stream.of(setting.site()), setting.value().origins().stream()));
    boolean hasDefault =
        client.configs().stream()
            .flatMap(config -> config.frameworkDefaults().stream())
            .anyMatch(each -> each.key().equals(key));
    // A prefix can also be given to a template or an annotation, which is no setting of the client.
    return key.equals(TRANSACTIONAL_ID) && !hasDefault && client instanceof Producer producer
        ? Stream.concat(settings, producer.identities().stream().map(TransactionalIdentity::site))
        : settings;
  }

  private static Stream<Site> placesOf(Problem problem) {
    return Stream.concat(
        Stream.of(problem.site()), problem.related().stream().map(RelatedSite::site));
  }
}

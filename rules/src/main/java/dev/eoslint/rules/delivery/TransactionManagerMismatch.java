package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.UnfitManager;
import dev.eoslint.analyzer.model.DeliveryHazard.UnnamedManager;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.ManagerLookup.Result;
import dev.eoslint.analyzer.model.ManagerLookup.Seeker;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.model.TransactionManagers.Kind;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reports code whose transaction manager is missing or ambiguous, or does not cover its writes or
 * sends.
 *
 * <p>Source: {@code DataSourceTransactionManagerAutoConfiguration} and {@code
 * TransactionAspectSupport.determineTransactionManager}.
 */
@RuleInfo(
    name = "transaction-manager-mismatch",
    title = "Code runs under the wrong transaction manager",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf =
        "code that was not read may declare the missing bean, or a send misses its transaction but the topic is named for logs, metrics or traces",
    confidence = Confidence.MEDIUM,
    tags = {"transactions", "database"})
@Needs
public final class TransactionManagerMismatch implements Rule {
  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    List<ManagerLookup> failed = new ArrayList<>();
    for (UnnamedManager method : application.hazards(UnnamedManager.class).toList()) {
      for (ManagerLookup lookup : method.lookup().stream().toList()) {
        method
            .write()
            .ifPresentOrElse(
                write ->
                    problems.add(
                        problem(lookup).withRelated(write, "is not in a database transaction")),
                () -> failed.add(lookup));
      }
    }
    application.hazards(UnfitManager.class).map(UnfitManager::lookup).forEach(failed::add);
    Map<List<Object>, List<ManagerLookup>> alike = new LinkedHashMap<>();
    for (ManagerLookup lookup : failed) {
      alike
          .computeIfAbsent(
              List.of(lookup.managers().application(), lookup.seeker(), lookup.name()),
              first -> new ArrayList<>())
          .add(lookup);
    }
    alike.values().forEach(lookups -> problems.addAll(failures(lookups)));
    SendProblems.stray(application, DeliveryHazard.StraySend.Reason.OTHER_FACTORY)
        .forEach(problems::add);
    return problems;
  }

  /**
   * Returns the problems of lookups that fail alike. Those near Kafka stand for all of their
   * application, so that accepting them accepts the one mistake. Without any, the others are
   * reported.
   */
  private static List<Problem> failures(List<ManagerLookup> lookups) {
    boolean nearKafka = lookups.stream().anyMatch(ManagerLookup::followed);
    List<ManagerLookup> reported =
        lookups.stream()
            .filter(lookup -> lookup.followed() == nearKafka)
            .sorted(Comparator.comparing(ManagerLookup::site))
            .toList();
    List<Site> sites = reported.stream().map(ManagerLookup::site).toList();
    List<Site> others =
        lookups.stream()
            .map(ManagerLookup::site)
            .filter(site -> !sites.contains(site))
            .sorted()
            .toList();
    List<Problem> problems = new ArrayList<>();
    for (ManagerLookup lookup : reported) {
      Optional<Site> database = declarationOf(Kind.DATABASE, lookup.managers());
      Problem problem = problem(lookup);
      for (Site other : lookup.site().equals(sites.get(0)) ? others : List.<Site>of()) {
        problem = problem.withRelated(other, "throws too");
      }
      problems.add(
          lookup.seeker() == Seeker.ANNOTATION
              ? problem.printedUnder(
                  new FixDetails.Cause(database.orElse(sites.get(0)), problem.message()))
              : problem);
    }
    return problems;
  }

  /**
   * Returns the problem of a lookup. Those of an application that one fix settles share a cause.
   */
  private static Problem problem(ManagerLookup lookup) {
    SuggestedFix fix = ManagerFixes.of(lookup);
    Problem problem =
        fix.addTo(Problem.at(lookup.site(), message(lookup)).withWhy(why(lookup)))
            .withCause(List.of(lookup.managers().application(), fix.text(), lookup.unread()));
    Optional<Site> database = declarationOf(Kind.DATABASE, lookup.managers());
    if (database.isPresent() && !database.get().equals(lookup.site())) {
      problem = problem.withRelated(database.get(), "the database's transaction manager");
    }
    return lookup.unread().isPresent() ? problem.withSeverity(Severity.INFO) : problem;
  }

  private static Optional<Site> declarationOf(Kind kind, TransactionManagers managers) {
    return managers.of(kind).stream().flatMap(bean -> bean.declaration().stream()).findFirst();
  }

  private static String message(ManagerLookup lookup) {
    TransactionManagers managers = lookup.managers();
    if (lookup.seeker() == Seeker.REPOSITORIES) {
      return ofRepositories(lookup);
    }
    String subject =
        switch (lookup.seeker()) {
          case ANNOTATION, REPOSITORIES -> "@Transactional";
          case INJECTION -> "The injected PlatformTransactionManager";
          case TEMPLATE -> "The injected TransactionTemplate";
          case JOOQ -> "Spring Boot's setup of jOOQ";
        };
    return switch (lookup.result()) {
      case KAFKA -> subject + " opens a Kafka transaction, but none for the database writes in it.";
      case MISSING ->
          "%s asks for the manager '%s', but no bean has that name."
              .formatted(subject, lookup.name().orElseThrow());
      case AMBIGUOUS ->
          "%s %s, but %s."
              .formatted(
                  subject,
                  lookup.seeker() == Seeker.ANNOTATION
                      ? "names no manager"
                      : "needs a single manager",
                  rivals(managers.candidates()));
    };
  }

  private static String rivals(List<Bean> candidates) {
    List<Kind> kinds = candidates.stream().map(Bean::kind).sorted().toList();
    if (candidates.get(0).primary()) {
      return ManagerFixes.names(candidates, "and") + " are primary";
    }
    return kinds.equals(List.of(Kind.KAFKA, Kind.DATABASE))
        ? "both the database and Kafka have one"
        : "there are " + candidates.size() + " and none is primary";
  }

  private static String ofRepositories(ManagerLookup lookup) {
    if (lookup.result() == Result.KAFKA) {
      return "Spring Data's repositories get Kafka's manager, because it is named 'transactionManager'.";
    }
    return "Spring Data's repositories need a bean 'transactionManager', but %s."
        .formatted(
            lookup.managers().ofStore().stream()
                .findFirst()
                .map(bean -> "the manager is named '%s'".formatted(ManagerFixes.nameOf(bean)))
                .orElse("Spring Boot creates none beside this manager"));
  }

  private static String why(ManagerLookup lookup) {
    return consequence(lookup)
        + lookup
            .unread()
            .map(" This is only an info because %s may declare the bean."::formatted)
            .orElse("");
  }

  private static String consequence(ManagerLookup lookup) {
    TransactionManagers managers = lookup.managers();
    boolean jpa = managers.store() == TransactionManagers.Store.JPA;
    String displaced =
        managers.lackDatabaseManager()
                && lookup.name().stream().allMatch(TransactionManagers.DEFAULT_NAME::equals)
            ? "Spring Boot creates no %s transaction manager beside a %sKafka one. "
                .formatted(
                    jpa ? "JPA" : "JDBC",
                    declarationOf(Kind.KAFKA, managers).isPresent() ? "declared " : "")
            : "";
    if (lookup.result() == Result.KAFKA) {
      return displaced
          + (jpa
              ? "Each write through JPA throws TransactionRequiredException."
              : "Each statement commits on its own and is not rolled back.");
    }
    return switch (lookup.seeker()) {
      case ANNOTATION ->
          lookup.result() == Result.AMBIGUOUS
              ? "Every such method in the application throws NoUniqueBeanDefinitionException."
              : displaced + "Each call throws NoSuchBeanDefinitionException.";
      case REPOSITORIES ->
          "The service starts, and each save throws NoSuchBeanDefinitionException.";
      case TEMPLATE ->
          "Spring Boot then creates no TransactionTemplate, so the service does not start.";
      case INJECTION, JOOQ -> "The service does not start.";
    };
  }
}

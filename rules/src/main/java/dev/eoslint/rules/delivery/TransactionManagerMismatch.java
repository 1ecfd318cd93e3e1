package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.UnnamedManager;
import dev.eoslint.analyzer.model.DeliveryHazard.UnnamedManager.Tie;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Remedy;
import dev.eoslint.analyzer.rule.Remedy.Snippet;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports transactional methods whose manager does not cover their writes or sends.
 *
 * <p>Source: {@code DataSourceTransactionManagerAutoConfiguration} and {@code
 * TransactionAspectSupport.determineTransactionManager}.
 */
@RuleInfo(
    name = "transaction-manager-mismatch",
    title = "Code runs under the wrong transaction manager",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "a send misses its transaction, but the topic is named for logs, metrics or traces",
    confidence = Confidence.MEDIUM,
    tags = {"transactions", "database"})
@Needs
public final class TransactionManagerMismatch implements Rule {
  private static final Snippet JPA_MANAGER =
      Snippet.java(
          """
          @Bean @Primary
          JpaTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
          }""");
  private static final Snippet JDBC_MANAGER =
      Snippet.java(
          """
          @Bean @Primary
          DataSourceTransactionManager transactionManager(DataSource dataSource) {
            return new DataSourceTransactionManager(dataSource);
          }""");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<UnnamedManager> methods = application.hazards(UnnamedManager.class).toList();
    Stream<Problem> unnamed =
        Stream.concat(
            methods.stream()
                .flatMap(
                    method ->
                        method
                            .write()
                            .map(
                                write ->
                                    kafkaOnly(method.site(), write)
                                        .withCause(moduleAt(method.site(), application)))
                            .stream()),
            ties(methods));
    return Stream.concat(
            Stream.concat(
                unnamed,
                application
                    .hazards(DeliveryHazard.MisnamedManager.class)
                    .map(TransactionManagerMismatch::misnamed)),
            SendProblems.stray(application, DeliveryHazard.StraySend.Reason.OTHER_FACTORY))
        .toList();
  }

  /**
   * Returns the annotations that cannot choose a manager. Those near Kafka stand for all of their
   * application, so that accepting them accepts the one mistake. Without any, the others are
   * reported.
   */
  private static Stream<Problem> ties(List<UnnamedManager> methods) {
    Map<String, List<UnnamedManager>> byApplication = new TreeMap<>();
    methods.forEach(
        method ->
            method
                .tie()
                .ifPresent(
                    tie ->
                        byApplication
                            .computeIfAbsent(tie.application(), first -> new ArrayList<>())
                            .add(method)));
    return byApplication.values().stream().flatMap(TransactionManagerMismatch::tiesOfApplication);
  }

  private static Stream<Problem> tiesOfApplication(List<UnnamedManager> methods) {
    boolean nearKafka = methods.stream().anyMatch(method -> method.tie().orElseThrow().followed());
    List<UnnamedManager> reported =
        methods.stream()
            .filter(method -> method.tie().orElseThrow().followed() == nearKafka)
            .toList();
    TreeSet<Site> sites =
        reported.stream().map(UnnamedManager::site).collect(Collectors.toCollection(TreeSet::new));
    List<Site> others =
        methods.stream()
            .map(UnnamedManager::site)
            .filter(site -> !sites.contains(site))
            .sorted()
            .toList();
    return reported.stream()
        .map(
            method -> {
              Tie tie = method.tie().orElseThrow();
              Problem problem = ambiguous(method.site(), tie);
              for (Site other : method.site().equals(sites.first()) ? others : List.<Site>of()) {
                problem = problem.withRelated(other, "throws too");
              }
              return problem.printedUnder(
                  new Remedy.Cause(tie.databaseManager().orElse(sites.first()), problem.message()));
            });
  }

  /** One primary bean settles all annotations of a module. */
  private static String moduleAt(Site annotation, KafkaApplication application) {
    return application.flows().stream()
        .map(Flow::module)
        .filter(module -> module.contains(annotation.file()))
        .map(ApplicationModule::root)
        .max(Comparator.comparingInt(String::length))
        .orElse(annotation.file());
  }

  private static Problem kafkaOnly(Site annotation, Site write) {
    return Problem.at(
            annotation,
            "@Transactional opens a Kafka transaction, but none for the database writes in it.")
        .withWhy(
            "Spring Boot creates no JDBC transaction manager beside a Kafka one. Each statement"
                + " commits on its own and is not rolled back.")
        .withFix("Declare a DataSourceTransactionManager bean and mark it @Primary.")
        .withSnippet(JDBC_MANAGER)
        .withRelated(write, "commits on its own");
  }

  private static Problem ambiguous(Site annotation, Tie tie) {
    Problem problem =
        Problem.at(
                annotation,
                "@Transactional names no manager, but both the database and Kafka have one.")
            .withWhy("Every such method in the application throws NoUniqueBeanDefinitionException.")
            .withCause(tie);
    return tie.databaseManager()
        .map(
            bean ->
                problem
                    .withFix("Add @Primary to the bean of the database's transaction manager.")
                    .withRelated(bean, "the database's transaction manager"))
        .orElseGet(
            () ->
                problem
                    .withFix(
                        "Declare a JpaTransactionManager bean named transactionManager, and mark it @Primary.")
                    .withSnippet(JPA_MANAGER));
  }

  private static Problem misnamed(DeliveryHazard.MisnamedManager bean) {
    return Problem.at(
            bean.site(),
            "Spring Data's repositories need a bean 'transactionManager', but the manager is named '%s'."
                .formatted(bean.name()))
        .withWhy("The service starts, and each save throws NoSuchBeanDefinitionException.")
        .withFix(
            "Give the bean both names: @Bean({\"%s\", \"transactionManager\"})."
                .formatted(bean.name()));
  }
}

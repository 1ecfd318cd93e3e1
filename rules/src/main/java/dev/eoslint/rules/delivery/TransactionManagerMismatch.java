package dev.eoslint.rules.delivery;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.SendProblems;
import java.util.Comparator;
import java.util.List;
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

  @Override
  public List<Problem> judge(KafkaApplication application) {
    Stream<Problem> unnamed =
        application
            .hazards(DeliveryHazard.UnnamedManager.class)
            .map(
                method ->
                    method
                        .write()
                        .map(write -> kafkaOnly(method.site(), write))
                        .orElseGet(
                            () ->
                                ambiguous(method.site())
                                    .withCause(moduleAt(method.site(), application))));
    return Stream.concat(
            Stream.concat(
                unnamed,
                application
                    .hazards(DeliveryHazard.MisnamedManager.class)
                    .map(TransactionManagerMismatch::misnamed)),
            SendProblems.stray(application, DeliveryHazard.StraySend.Reason.OTHER_FACTORY))
        .toList();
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
        .withFix("Declare a JdbcTransactionManager bean and mark it @Primary.")
        .withRelated(write, "commits on its own");
  }

  private static Problem ambiguous(Site annotation) {
    return Problem.at(
            annotation,
            "@Transactional names no manager, but both the database and Kafka have one.")
        .withWhy("Neither is primary, so each call throws NoUniqueBeanDefinitionException.")
        .withFix(
            "Name the database manager's bean, as in Spring's @Transactional(\"transactionManager\"). If you declare that bean, @Primary on it covers all annotations.");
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

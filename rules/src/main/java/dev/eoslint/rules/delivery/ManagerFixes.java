package dev.eoslint.rules.delivery;

import static dev.eoslint.analyzer.model.TransactionManagers.DEFAULT_NAME;
import static dev.eoslint.analyzer.model.TransactionManagers.KAFKA_NAME;

import dev.eoslint.analyzer.model.CandidateFix;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.ManagerLookup.Result;
import dev.eoslint.analyzer.model.Precondition;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.model.TransactionManagers.Kind;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.List;
import java.util.stream.Collectors;

/** Says how to give a lookup its transaction manager. The store proofs paste and start the code. */
final class ManagerFixes {
  private static final String JPA_MANAGER =
      """
      @Bean @Primary
      JpaTransactionManager transactionManager(EntityManagerFactory factory) {
        return new JpaTransactionManager(factory);
      }\
      """;
  private static final String JDBC_MANAGER =
      """
      @Bean @Primary
      DataSourceTransactionManager transactionManager(DataSource dataSource) {
        return new DataSourceTransactionManager(dataSource);
      }\
      """;

  private ManagerFixes() {}

  static SuggestedFix of(ManagerLookup lookup) {
    TransactionManagers managers = lookup.managers();
    List<Bean> databases = managers.ofStore();
    String name = lookup.name().orElse(DEFAULT_NAME);
    if (name.equals(KAFKA_NAME) && managers.of(Kind.KAFKA).isEmpty()) {
      return SuggestedFix.of(
          "Set spring.kafka.producer.transaction-id-prefix, so that Spring Boot creates it. Then"
              + " declare the database's manager as a @Primary bean named transactionManager.");
    } else if (name.equals(KAFKA_NAME)) {
      return SuggestedFix.of(
          "Name Kafka's manager: %s.".formatted(names(managers.of(Kind.KAFKA), "or")));
    } else if (!name.equals(DEFAULT_NAME)) {
      return SuggestedFix.of(
          "Declare a manager of that name, or name one that exists: %s."
              .formatted(names(managers.beans(), "or")));
    } else if (managers.declareNoneForStore()) {
      return declare(managers);
    } else if (lookup.result() == Result.AMBIGUOUS) {
      return choose(managers);
    } else if (lookup.result() == Result.KAFKA) {
      return SuggestedFix.of(
          "Rename this bean to kafkaTransactionManager, and give the database's manager the name"
              + " transactionManager.");
    } else if (databases.size() == 1) {
      return SuggestedFix.of(
          "Give the bean both names: @Bean({\"%s\", \"transactionManager\"})."
              .formatted(nameOf(databases.get(0))));
    }
    return SuggestedFix.of(
        databases.isEmpty()
            ? "Declare the database's manager as a @Primary bean named transactionManager. If only Kafka's is wanted, name %s."
                .formatted(names(managers.beans(), "or"))
            : "Give the manager of that database the name transactionManager as well: %s."
                .formatted(names(databases, "or")));
  }

  private static SuggestedFix declare(TransactionManagers managers) {
    boolean jpa = managers.store() == Store.JPA;
    boolean nameTaken = managers.named(DEFAULT_NAME).flatMap(Bean::declaration).isPresent();
    boolean primaryTaken = managers.beans().stream().anyMatch(Bean::primary);
    String type = jpa ? "JpaTransactionManager" : "DataSourceTransactionManager";
    String declare =
        "Declare a %s bean named transactionManager%s, and mark it @Primary."
            .formatted(
                type,
                managers.severalDatabases()
                    ? " on the %s that is written to"
                        .formatted(jpa ? "EntityManagerFactory" : "DataSource")
                    : "");
    String first = "";
    if (nameTaken) {
      first =
          "Give the manager 'transactionManager' another name%s. "
              .formatted(primaryTaken ? ", and remove its @Primary" : "");
    } else if (primaryTaken) {
      first = "Remove @Primary from %s. ".formatted(names(managers.candidates(), "and"));
    }
    CandidateFix bean =
        CandidateFix.inJava(
            declare,
            jpa ? JPA_MANAGER : JDBC_MANAGER,
            List.of(
                Precondition.MANAGER_NAME_FREE.holdsIf(!nameTaken),
                Precondition.NO_PRIMARY_MANAGER.holdsIf(!primaryTaken),
                Precondition.ONE_DATABASE_TO_MANAGE.holdsIf(!managers.severalDatabases())));
    return SuggestedFix.choose(List.of(bean), first + declare);
  }

  private static SuggestedFix choose(TransactionManagers managers) {
    if (managers.candidates().get(0).primary()) {
      return SuggestedFix.of(
          "Keep @Primary on only one of %s.".formatted(names(managers.candidates(), "and")));
    }
    return SuggestedFix.of(
        managers.of(Kind.DATABASE).size() == 1
            ? "Add @Primary to the bean of the database's transaction manager, %s."
                .formatted(names(managers.of(Kind.DATABASE), "and"))
            : "Add @Primary to the manager that most code needs, and name the manager in all other code.");
  }

  static String nameOf(Bean bean) {
    return bean.names().stream().findFirst().orElse("<name>");
  }

  static String names(List<Bean> beans, String conjunction) {
    return beans.stream()
        .limit(3)
        .map(bean -> "'" + nameOf(bean) + "'")
        .collect(Collectors.joining(" " + conjunction + " "));
  }
}

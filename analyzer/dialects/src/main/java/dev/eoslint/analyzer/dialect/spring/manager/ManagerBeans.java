package dev.eoslint.analyzer.dialect.spring.manager;

import static dev.eoslint.analyzer.model.TransactionManagers.DEFAULT_NAME;
import static dev.eoslint.analyzer.model.TransactionManagers.KAFKA_NAME;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.model.TransactionManagers.Kind;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the transaction managers of an application.
 *
 * <p>Source: {@code JpaBaseConfiguration}, {@code DataSourceTransactionManagerAutoConfiguration}
 * and {@code KafkaAutoConfiguration}. Boot creates a manager for the database only while there is
 * no other. That of JDBC comes after Kafka's, unless Spring Data JDBC or jOOQ orders it earlier.
 * The store proofs compare this with the real Spring Boot.
 */
public record ManagerBeans(SpringBeans beans, ModuleContext module) {

  public TransactionManagers list() {
    List<SpringBeans.Bean> declared = declared();
    Store store = store();
    List<Bean> all = new ArrayList<>(declared.stream().map(bean -> describe(bean, store)).toList());
    boolean bootsKafka =
        BootSettings.hasManager(module.configurations().springEnvironment())
            && beans.ofType(Set.of(SpringTypes.MANAGER)).isEmpty()
            && beans.named(KAFKA_NAME).isEmpty();
    boolean beforeKafka = store == Store.JPA || usesDataJdbc() || usesJooq();
    if (beforeKafka
        ? declared.stream().allMatch(SpringBeans.Bean::isConditional)
        : declared.isEmpty() && !bootsKafka && store == Store.JDBC) {
      all.add(ofBoot(DEFAULT_NAME, Kind.DATABASE));
    }
    if (bootsKafka) {
      all.add(ofBoot(KAFKA_NAME, Kind.KAFKA));
    }
    return new TransactionManagers(module.unit().main().root(), all, store, hasSeveral(store));
  }

  /**
   * Returns the bean methods of managers, without classes of the project that only have the name.
   */
  public List<SpringBeans.Bean> declared() {
    return beans.endingWith("TransactionManager").stream()
        .filter(bean -> bean.type().symbol().map(ManagerBeans::isManager).orElse(true))
        .toList();
  }

  static boolean isManager(TypeSymbol type) {
    return type.allSuperTypes()
        .anyMatch(
            parent -> parent.symbol().isEmpty() && parent.name().endsWith("TransactionManager"));
  }

  private static Bean ofBoot(String name, Kind kind) {
    return new Bean(
        List.of(name), kind, /* foreign= */ false, /* primary= */ false, Optional.empty());
  }

  private static Bean describe(SpringBeans.Bean bean, Store store) {
    Stream<String> qualifier =
        bean.method().declaration().annotations().stream()
            .filter(annotation -> annotation.simpleName().equals("Qualifier"))
            .flatMap(annotation -> AnnotationValue.in(annotation, bean.method().owner(), "value"))
            .flatMap(value -> value.text().stream());
    return new Bean(
        Stream.concat(bean.names().stream(), qualifier).toList(),
        ManagerKinds.of(bean),
        ManagerKinds.isForeignTo(store, bean),
        bean.isPrimary(),
        Optional.of(bean.site()));
  }

  private boolean hasSeveral(Store store) {
    return store == Store.JPA
        ? beans.endingWith("EntityManagerFactory").size()
                + beans.endingWith("EntityManagerFactoryBean").size()
            > 1
        : beans.endingWith("DataSource").size() > 1;
  }

  private Store store() {
    if (usesJpa()) {
      return Store.JPA;
    }
    return usesDataJdbc()
            || usesJooq()
            || hasArtifact(LibraryName.JDBC_ARTIFACT)
            || beans.mentions("JdbcTemplate", "NamedParameterJdbcTemplate", "JdbcClient", "ibatis")
        ? Store.JDBC
        : Store.NONE;
  }

  private boolean usesJpa() {
    JavaProject project = module.project();
    return beans.mentions("JpaRepository", "EntityManager")
        || project.filesContaining("persistence").stream()
            .anyMatch(file -> LibraryName.JPA_PACKAGE.matches(project.contentOf(file)))
        || hasArtifact(LibraryName.JPA_ARTIFACT);
  }

  public boolean usesDataJdbc() {
    return module.dependencies().contains("org.springframework.boot:spring-boot-starter-data-jdbc")
        || module.dependencies().contains("org.springframework.data:spring-data-jdbc")
        || module.project().usesPackage("org.springframework.data.jdbc")
        || (beans.mentions("CrudRepository", "ListCrudRepository")
            && module.project().usesPackage("org.springframework.data.relational"));
  }

  public boolean usesJooq() {
    return module.dependencies().contains("org.springframework.boot:spring-boot-starter-jooq")
        || beans.mentions("DSLContext");
  }

  private boolean hasArtifact(LibraryName kind) {
    return module.dependencies().artifacts().stream().anyMatch(kind::matches);
  }
}

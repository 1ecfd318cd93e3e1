package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.ConditionalBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.DeliveryHazard.UnnamedManager;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which transaction manager a {@code @Transactional} method gets.
 *
 * <p>Source: {@code TransactionAspectSupport.determineTransactionManager}. Spring Boot creates its
 * JPA manager before Kafka's, and its JDBC manager only if no other one exists.
 */
final class KafkaManagers {
  private static final Set<String> JPA_TYPES = Set.of("JpaRepository", "EntityManager");

  private final SpringBeans beans;
  private final ModuleContext module;
  private final Deferred<Boolean> usesJpa = new Deferred<>(this::findJpa);
  private final Deferred<Manager> byDefault = new Deferred<>(this::findDefault);
  private final Deferred<Optional<SpringBeans.Bean>> misnamed = new Deferred<>(this::findMisnamed);

  /** The kind of manager that a method gets. */
  enum Manager {
    KAFKA,
    DATABASE,
    /** A chain that begins Kafka's transaction first, and so commits it last. */
    KAFKA_AROUND_DATABASE,
    /** A chain in the other order. */
    DATABASE_AROUND_KAFKA,
    /** Several managers qualify, so that the call fails. */
    AMBIGUOUS,
    UNKNOWN
  }

  KafkaManagers(SpringBeans beans, ModuleContext module) {
    this.beans = beans;
    this.module = module;
  }

  /** Returns the manager of an annotation that gives this name, or none. */
  Manager select(Optional<AnnotationValue> name) {
    return name.isEmpty()
        ? byDefault.get()
        : name.get().text().map(this::named).orElse(Manager.UNKNOWN);
  }

  /** Describes the managers among which an annotation without a name cannot choose. */
  UnnamedManager.Tie tie(boolean followed) {
    return new UnnamedManager.Tie(
        module.unit().main().root(),
        declared().stream()
            .filter(bean -> kindOf(bean) == Manager.DATABASE)
            .map(SpringBeans.Bean::site)
            .findFirst(),
        followed);
  }

  /** Returns whether the database would have a manager if Kafka had none. */
  boolean displacesJdbcManager() {
    return !usesJpa.get()
        && declared().stream().allMatch(bean -> kindOf(bean) == Manager.KAFKA)
        && beans.mentions(
            "JdbcTemplate", "NamedParameterJdbcTemplate", "JdbcClient", "DSLContext", "ibatis");
  }

  /**
   * A method whose manager is missing never runs, so Boot's names hold without visible settings.
   */
  private Manager named(String name) {
    return beans.named(name).stream()
        .findFirst()
        .map(KafkaManagers::kindOf)
        .orElseGet(
            () ->
                switch (name) {
                  case "kafkaTransactionManager" -> Manager.KAFKA;
                  case "transactionManager" -> Manager.DATABASE;
                  default -> Manager.UNKNOWN;
                });
  }

  /** Returns the database's manager if the repositories of Spring Data cannot find it. */
  Optional<SpringBeans.Bean> misnamed() {
    return misnamed.get();
  }

  /** They ask for "transactionManager", and Spring Boot creates none beside a declared manager. */
  private Optional<SpringBeans.Bean> findMisnamed() {
    return declared().stream()
        .filter(
            bean ->
                kindOf(bean) == Manager.DATABASE && !ConditionalBeans.isConditional(bean.method()))
        .filter(
            bean ->
                bean.method().declaration().annotations().stream()
                    .noneMatch(each -> each.simpleName().equals("Qualifier")))
        .findFirst()
        .filter(
            any ->
                beans.named("transactionManager").isEmpty()
                    && !beans.mentions(
                        "transactionManagerRef", "enableDefaultTransactions", "ImportResource")
                    && (beans.mentions("JpaRepository")
                        || (beans.mentions("CrudRepository", "ListCrudRepository")
                            && (usesJpa.get()
                                || module
                                    .project()
                                    .usesPackage("org.springframework.data.relational")))));
  }

  private Manager findDefault() {
    List<SpringBeans.Bean> declared = declared();
    Optional<SpringBeans.Bean> primary =
        declared.stream().filter(SpringBeans.Bean::isPrimary).findFirst();
    if (primary.isPresent()) {
      return kindOf(primary.get());
    }
    Set<Manager> kinds =
        declared.stream().map(KafkaManagers::kindOf).collect(Collectors.toCollection(HashSet::new));
    if (bootHasManager()) {
      kinds.add(Manager.KAFKA);
    }
    if (kinds.isEmpty() || usesJpa.get()) {
      kinds.add(Manager.DATABASE);
    }
    if (kinds.size() == 1) {
      return kinds.iterator().next();
    }
    return (declared.isEmpty() || areAllCandidates(declared))
            && !beans.mentions("TransactionManagementConfigurer")
        ? Manager.AMBIGUOUS
        : Manager.UNKNOWN;
  }

  /** The lookup is by type, so the name "transactionManager" does not break the tie. */
  private static boolean areAllCandidates(List<SpringBeans.Bean> declared) {
    return declared.stream()
            .map(KafkaManagers::kindOf)
            .collect(Collectors.toSet())
            .equals(Set.of(Manager.KAFKA, Manager.DATABASE))
        && declared.stream().map(bean -> bean.method().owner()).distinct().count() == 1
        && declared.stream()
            .map(SpringBeans.Bean::method)
            .allMatch(
                method ->
                    !ConditionalBeans.isConditional(method)
                        && method.owner().declaration().annotation("Configuration").isPresent()
                        && method.declaration().annotations().stream()
                            .allMatch(KafkaManagers::keepsCandidate));
  }

  private static boolean keepsCandidate(Annotation annotation) {
    return !annotation.simpleName().equals("Fallback")
        && annotation.member("autowireCandidate").isEmpty()
        && annotation.member("defaultCandidate").isEmpty();
  }

  private List<SpringBeans.Bean> declared() {
    return beans.endingWith("TransactionManager");
  }

  private boolean bootHasManager() {
    return BootSettings.hasManager(module.configurations().springEnvironment());
  }

  /**
   * A bean is often declared as a {@code PlatformTransactionManager}, so what it creates counts
   * too.
   */
  private static Manager kindOf(SpringBeans.Bean bean) {
    List<String> types =
        Stream.concat(
                Stream.of(bean.type().simpleName()),
                CalledNames.in(bean.method().declaration()).stream()
                    .filter(name -> name.startsWith(CalledNames.ofCreation(""))))
            .filter(name -> name.endsWith("TransactionManager"))
            .toList();
    if (types.stream().anyMatch(type -> type.contains("Chained"))) {
      return chainIn(bean.method());
    }
    return types.stream().anyMatch(type -> type.contains("Kafka"))
        ? Manager.KAFKA
        : Manager.DATABASE;
  }

  /** Knows a chain of two managers, of which one is Kafka's. */
  private static Manager chainIn(MethodSymbol method) {
    List<Boolean> kafka =
        method
            .find(Expression.Creation.class)
            .filter(creation -> creation.type().simpleName().contains("Chained"))
            .flatMap(creation -> creation.arguments().stream())
            .map(argument -> isKafkaManager(argument, method))
            .toList();
    if (kafka.equals(List.of(true, false))) {
      return Manager.KAFKA_AROUND_DATABASE;
    }
    return kafka.equals(List.of(false, true)) ? Manager.DATABASE_AROUND_KAFKA : Manager.UNKNOWN;
  }

  private static boolean isKafkaManager(Expression argument, MethodSymbol method) {
    String name = "";
    if (argument instanceof Expression.Name variable) {
      name =
          method.part(variable).type().map(JavaType::simpleName).orElse("") + variable.identifier();
    } else if (argument instanceof Expression.Call call) {
      name = call.name();
    } else if (argument instanceof Expression.Creation creation) {
      name = creation.type().simpleName();
    }
    return Guess.KAFKA_NAME.matches(name);
  }

  private boolean findJpa() {
    JavaProject project = module.project();
    return JPA_TYPES.stream().anyMatch(beans::mentions)
        || project.filesContaining("persistence").stream()
            .anyMatch(file -> LibraryName.JPA_PACKAGE.matches(project.contentOf(file)))
        || module.dependencies().artifacts().stream().anyMatch(LibraryName.JPA_ARTIFACT::matches);
  }
}

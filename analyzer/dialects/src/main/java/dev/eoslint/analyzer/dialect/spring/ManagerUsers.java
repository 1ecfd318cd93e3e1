package dev.eoslint.analyzer.dialect.spring;

import static dev.eoslint.analyzer.model.TransactionManagers.DEFAULT_NAME;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerBeans;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerInjection;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.ManagerLookup;
import dev.eoslint.analyzer.model.ManagerLookup.Seeker;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.model.TransactionManagers.Bean;
import dev.eoslint.analyzer.project.AnalysisUnit;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds each annotation and bean that does not get its transaction manager, also in code that has
 * nothing to do with Kafka: adding Kafka's manager breaks them all.
 */
record ManagerUsers(ModuleContext module, SpringBeans beans, KafkaManagers managers)
    implements CallObserver {

  /** Adds their hazards, unless the module has several applications, whose managers may differ. */
  void report() {
    if (module.unit().kind() != AnalysisUnit.Kind.APPLICATION
        || managers.all().beans().isEmpty()
        || beans.applications().all().size() > 1) {
      return;
    }
    Stream.of(annotations(), injections(), repositories().stream(), jooq().stream())
        .flatMap(Function.identity())
        .filter(lookup -> lookup.site().library().isEmpty())
        .distinct()
        .forEach(lookup -> module.facts().addHazard(lookup.asHazard()));
  }

  /** Parses no class for this where Spring Boot's manager of the database is the only one. */
  private Stream<ManagerLookup> annotations() {
    if (managers.all().beans().size() == 1 && managers.all().relyOnBootForDatabase()) {
      return Stream.empty();
    }
    Transactionals transactionals = new Transactionals(module);
    return beans.typesMentioning("Transactional").stream()
        .filter(this::mayBeBean)
        .flatMap(TypeSymbol::declaredMethods)
        .flatMap(method -> transactionals.on(method).stream())
        .flatMap(annotation -> managers.failureOf(annotation).stream());
  }

  /** Leaves out interfaces, since a repository of Spring Data gets its manager by name. */
  private boolean mayBeBean(TypeSymbol type) {
    return type.isConcreteClass()
        && (!type.declaration().annotations().isEmpty() || beans.makerOf(type).isPresent());
  }

  private Stream<ManagerLookup> injections() {
    return Stream.of("PlatformTransactionManager", "TransactionTemplate", "TransactionOperations")
        .flatMap(word -> beans.typesMentioning(word).stream())
        .distinct()
        .flatMap(this::injectionsOf)
        .flatMap(injection -> failureOf(injection).stream());
  }

  /**
   * Leaves out templates if the application declares one, which then has the manager it was given.
   */
  private Stream<ManagerInjection> injectionsOf(TypeSymbol type) {
    if (!beans.activation().mayBeBean(type) || beans.activation().excludes(type)) {
      return Stream.empty();
    }
    return ManagerInjection.in(type)
        .filter(injection ->
            injection.seeker() != Seeker.TEMPLATE
                || beans.ofType(ManagerInjection.TEMPLATES).isEmpty());
  }

  private Optional<ManagerLookup> failureOf(ManagerInjection injection) {
    if (injection.qualifier().isPresent()) {
      return managers.missing(injection.site(), injection.seeker(), injection.qualifier().get());
    }
    return injection.seeker() == Seeker.INJECTION && isChosenByName(injection.name())
        ? Optional.empty()
        : byType(injection.site(), injection.seeker());
  }

  /** The name of a variable breaks a tie, but not one between primary beans. */
  private boolean isChosenByName(String variable) {
    return managers.all().named(variable).isPresent()
        && managers.all().beans().stream().noneMatch(Bean::primary);
  }

  /** A reactive manager is no {@code PlatformTransactionManager}, and so ties with none. */
  private Optional<ManagerLookup> byType(Site site, Seeker seeker) {
    return beans.mentions(
            "ReactiveTransactionManager",
            "R2dbcTransactionManager",
            "ReactiveMongoTransactionManager")
        ? Optional.empty()
        : managers.ambiguous(site, seeker);
  }

  /** They ask for "transactionManager", and Spring Boot creates none beside a declared manager. */
  private Optional<ManagerLookup> repositories() {
    Optional<Site> declared = firstDeclared();
    if (declared.isEmpty() || !hasTransactionalRepositories()) {
      return Optional.empty();
    }
    return managers
        .kafkaAsDefaultName()
        .or(() -> managers.missing(declared.get(), Seeker.REPOSITORIES, DEFAULT_NAME));
  }

  /** Only the methods that a repository inherits open a transaction by themselves. */
  private boolean hasTransactionalRepositories() {
    return (beans.mentions("JpaRepository")
            || (beans.mentions("CrudRepository", "ListCrudRepository")
                && (managers.all().store() == TransactionManagers.Store.JPA
                    || new ManagerBeans(beans, module).usesDataJdbc())))
        && !beans.mentions("transactionManagerRef", "enableDefaultTransactions")
        && beans.mentions(ApiTables.names("repository-methods").toArray(String[]::new));
  }

  /** Boot gives jOOQ's {@code TransactionProvider} the manager as a parameter 'txManager'. */
  private Optional<ManagerLookup> jooq() {
    if (!module.dependencies().contains("org.springframework.boot:spring-boot-starter-jooq")
        || beans.mentions(
            "JooqAutoConfiguration", "TransactionProvider", "SpringTransactionProvider")
        || isChosenByName("txManager")) {
      return Optional.empty();
    }
    return firstDeclared()
        .or(() -> BootSettings.prefixSite(module.configurations().springEnvironment()))
        .flatMap(site -> byType(site, Seeker.JOOQ));
  }

  /** Returns the first declared manager, that of a database if there is one. */
  private Optional<Site> firstDeclared() {
    return Stream.concat(managers.all().ofStore().stream(), managers.all().beans().stream())
        .flatMap(bean -> bean.declaration().stream())
        .findFirst();
  }

  /** Marks the call of a template whose injected manager is Kafka's for want of the database's. */
  @Override
  public void observe(Invocation call) {
    if (!call.isOn(SpringTypes.TRANSACTION_TEMPLATE)
        || !call.method().startsWith("execute")
        || !managers.all().lackDatabaseManager()) {
      return;
    }
    TypeSymbol user = call.frame().type();
    if (user.find(Expression.Creation.class)
        .anyMatch(made -> made.type().simpleName().endsWith("TransactionManager"))) {
      return;
    }
    injectionsOf(user)
        .filter(injection -> injection.qualifier().isEmpty())
        .findFirst()
        .flatMap(
            injection -> managers.displaced(injection.site(), injection.seeker(), Optional.empty()))
        .ifPresent(lookup -> module.facts().trace().markKafkaByDefault(call.site(), lookup));
  }
}

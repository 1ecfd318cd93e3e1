package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.FixContext.SqlDialect;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the build and the settings of a module say of its databases. It answers no call. */
public final class StoreSetup implements CallObserver {

  private final ModuleContext module;
  private final Map<LibraryName, Boolean> known = new HashMap<>();
  private final Deferred<SqlDialect> dialect = new Deferred<>(this::findDialect);
  private final Deferred<Boolean> inboxTableTaken;

  public StoreSetup(ModuleContext module) {
    this.module = module;
    this.inboxTableTaken =
        new Deferred<>(() -> InboxSetup.isTableTaken(module.project().sources()));
  }

  /** Returns whether {@code fact} holds for the module that makes {@code call}. */
  public static boolean shows(Predicate<StoreSetup> fact, Invocation call) {
    return call.engine().semantics(StoreSetup.class).stream().anyMatch(fact);
  }

  public SqlDialect dialect() {
    return dialect.get();
  }

  /**
   * Returns the inbox for a Spring listener; none where Spring's JPA and JDBC managers cannot open
   * the transaction.
   *
   * @param database the beans of its database, if the application has several
   */
  public Optional<InboxClass> inboxFor(TypeSymbol listener, Optional<DatabaseBeans> database) {
    return new InboxSetup(module, this, listener, database).find();
  }

  /** Searches once for all listeners, since it reads every source file. */
  boolean isInboxTableTaken() {
    return inboxTableTaken.get();
  }

  boolean isPostgresql() {
    return dialect() == SqlDialect.POSTGRESQL;
  }

  /** Returns whether the build has a module of Spring Data, such as {@code jpa}. */
  public boolean hasDataModule(String name) {
    return dataModules().anyMatch(name::equals);
  }

  boolean refusesStatementsAfterFailure() {
    return isPostgresql() && !sets(LibraryName.POSTGRESQL_AUTOSAVE);
  }

  boolean hasMongoTransactions() {
    return module.project().mentions("MongoTransactionManager");
  }

  /** Spring Data JDBC wraps the failure of a save up to version 3. */
  boolean wrapsFailedSave() {
    return boot().filter(version -> version.major() < 4).isPresent();
  }

  /** Spring Boot's {@code DSLContext} throws Spring's exceptions, and one built by hand jOOQ's. */
  boolean translatesJooq() {
    return boot().isPresent() && !module.project().mentions("using", "DefaultDSLContext");
  }

  /** Hibernate 5 wraps its own exceptions in those of JPA. */
  boolean hasHibernate5() {
    return boot().filter(version -> version.major() < 3).isPresent();
  }

  /** Without a flush, Hibernate inserts early only to get an id from the database. */
  boolean insertsOnlyAtCommit() {
    return boot().isPresent() && !module.project().mentions("GeneratedValue", "StatelessSession");
  }

  /** By default, MySQL's driver counts the rows that a statement matches. */
  public boolean countsChangedRows() {
    return sets(LibraryName.AFFECTED_ROWS_SETTING);
  }

  /** Since Spring Boot 2.3, an annotation alone creates no index in MongoDB. */
  public boolean mayCreateIndexes() {
    return sets(LibraryName.INDEX_CREATION_SETTING)
        || hasUnseenSettings()
        || module
            .project()
            .mentions(
                "autoIndexCreation",
                "setAutoIndexCreation",
                "createIndex",
                "createIndexes",
                "ensureIndex")
        || module.dependencies().contains("org.liquibase.ext:liquibase-mongodb")
        || boot()
            .filter(version -> version.major() < 2 || (version.major() == 2 && version.minor() < 3))
            .isPresent();
  }

  /** Hibernate generates the schema if it is told to, and by default in an embedded database. */
  public boolean mayCreateConstraints() {
    return sets(LibraryName.SCHEMA_GENERATION_SETTING)
        || hasUnseenSettings()
        || !sets(LibraryName.JDBC_URL);
  }

  /** Returns whether Spring Data REST lets clients create rows. */
  public boolean exportsRepositories() {
    return hasDataModule("rest");
  }

  /**
   * Returns the client behind a repository that names no store. Spring Data implements such a one
   * only if the build has a single module for a store.
   */
  public StoreClient clientOfPlainRepositories() {
    List<StoreClient> clients =
        dataModules()
            .filter(name -> !name.equals("commons") && !name.equals("rest"))
            .map(StoreClient::ofSpringDataModule)
            .distinct()
            .toList();
    return clients.size() == 1 ? clients.get(0) : StoreClient.OTHER;
  }

  /** Returns the modules of Spring Data in the build, such as {@code jdbc}. */
  private Stream<String> dataModules() {
    return Stream.of(
            "org.springframework.boot:spring-boot-starter-data-",
            "org.springframework.data:spring-data-")
        .flatMap(prefix ->
            module.dependencies().artifacts().stream()
                .filter(artifact -> artifact.startsWith(prefix))
                .map(artifact -> artifact.substring(prefix.length()).split("-", -1)[0]));
  }

  private boolean hasUnseenSettings() {
    return !module.configurations().springEnvironment().complete();
  }

  private SqlDialect findDialect() {
    Set<String> drivers =
        settings().flatMap(LibraryName.JDBC_URL::partsOf).collect(Collectors.toSet());
    if (drivers.isEmpty()
        ? module.dependencies().contains("org.postgresql:postgresql")
        : drivers.equals(Set.of("postgresql"))) {
      return SqlDialect.POSTGRESQL;
    }
    boolean mysql =
        drivers.isEmpty()
            ? Stream.of(
                    "com.mysql:mysql-connector-j",
                    "mysql:mysql-connector-java",
                    "org.mariadb.jdbc:mariadb-java-client")
                .anyMatch(module.dependencies()::contains)
            : Set.of("mysql", "mariadb").containsAll(drivers);
    return mysql ? SqlDialect.MYSQL : SqlDialect.OTHER;
  }

  Optional<KafkaVersion> boot() {
    return module.dependencies().version("org.springframework.boot:spring-boot");
  }

  boolean sets(LibraryName setting) {
    return known.computeIfAbsent(setting, it -> settings().anyMatch(it::matches));
  }

  private Stream<String> settings() {
    return Stream.of(FileKind.PROPERTIES, FileKind.YAML)
        .flatMap(kind -> module.project().sources().files(kind).stream())
        .map(module.project()::contentOf);
  }
}

package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxClass.Client;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the inbox class of a listener is called, where it goes, and what it opens its
 * transaction on.
 *
 * @param database the beans of its database, if the application has several
 */
record InboxSetup(
    ModuleContext module,
    StoreSetup stores,
    TypeSymbol listener,
    Optional<DatabaseBeans> database) {

  /** Parts of the names of libraries whose work joins no transaction of JPA's or JDBC's manager. */
  private static final List<String> OTHER_TRANSACTIONS =
      List.of("r2dbc", "jdbi", "atomikos", "narayana", "bitronix", "-jta-");

  /** The words that say nothing of which database a bean is for. */
  private static final Set<String> PLAIN_WORDS = Set.of("data", "source", "datasource", "db", "ds");

  private static final Set<String> STEREOTYPES =
      Set.of("Component", "Service", "Configuration", "Controller", "RestController");

  /** Parts of the names of Spring Boot's modules that bring {@code spring-boot-sql} with them. */
  private static final List<String> SQL_MODULES =
      List.of("jdbc", "jpa", "jooq", "flyway", "liquibase", "mybatis");

  private static final String TABLE = "kafka_inbox";
  private static final String OTHER_TABLE = "kafka_record_inbox";

  Optional<InboxClass> find() {
    if (hasOtherTransactions()) {
      return Optional.empty();
    }
    String prefix = database.filter(beans -> !beans.primary()).map(InboxSetup::prefixOf).orElse("");
    String usual = prefix + "KafkaInbox";
    String other = prefix + "KafkaRecordInbox";
    Optional<TypeSymbol> written =
        Stream.of(usual, other).flatMap(this::typesNamed).filter(InboxSetup::isInbox).findFirst();
    // Code that followed other advice may have a class or a table of the usual name.
    boolean taken =
        written
            .map(type -> type.declaration().name().equals(other))
            .orElseGet(() -> typesNamed(usual).findAny().isPresent() || stores.isInboxTableTaken());
    TypeSymbol home = written.orElseGet(this::scannedNeighbor);
    return Optional.of(
        new InboxClass(
            taken ? other : usual,
            written.isPresent(),
            written.map(type -> hasCalls(type, 3)).orElse(true),
            module.unit().main(),
            Folders.parent(home.file().path()),
            home.file().packageName(),
            client(),
            database
                .filter(beans -> !beans.primary())
                .map(beans -> beans.entityManagerFactory().orElse(beans.dataSource())),
            taken ? OTHER_TABLE : TABLE,
            ordersAfterMigrations()));
  }

  private JavaProject project() {
    return module.project();
  }

  private boolean hasOtherTransactions() {
    return project().mentions("JtaTransactionManager", "HibernateTransactionManager")
        || module.dependencies().artifacts().stream()
            .anyMatch(artifact -> OTHER_TRANSACTIONS.stream().anyMatch(artifact::contains));
  }

  /**
   * Returns the start of a class name for a database. It is in ASCII, since it also names a file.
   */
  private static String prefixOf(DatabaseBeans beans) {
    String words =
        Words.of(beans.dataSource()).stream()
            .filter(word -> !PLAIN_WORDS.contains(word))
            .map(Words::capitalized)
            .collect(Collectors.joining());
    String prefix =
        Normalizer.normalize(words, Normalizer.Form.NFD)
            .chars()
            .filter(Character::isLetterOrDigit)
            .mapToObj(each -> each < 0x80 ? Character.toString(each) : "U%04X".formatted(each))
            .collect(Collectors.joining());
    return !prefix.isEmpty() && Character.isDigit(prefix.charAt(0)) ? "Db" + prefix : prefix;
  }

  private Stream<TypeSymbol> typesNamed(String name) {
    return project().typesMentioning(name).filter(type -> type.declaration().name().equals(name));
  }

  /** Returns whether the advised calls fit a class. The analysis judges what they do. */
  private static boolean isInbox(TypeSymbol type) {
    return hasCalls(type, 3) || hasCalls(type, 2);
  }

  private static boolean hasCalls(TypeSymbol type, int parameters) {
    return !type.methods("once", parameters).isEmpty()
        && !type.methods("runOnce", parameters).isEmpty();
  }

  /** Returns whether the usual table is something else's, or an inbox has the other one already. */
  static boolean isTableTaken(SourceTree sources) {
    List<SourceFile> usual = filesWith(TABLE, sources);
    return showInboxTable(filesWith(OTHER_TABLE, sources), sources)
        || (!usual.isEmpty() && !showInboxTable(usual, sources));
  }

  private static boolean showInboxTable(List<SourceFile> files, SourceTree sources) {
    return !sources.containingAny(files, List.of("stored_at_millis")).isEmpty();
  }

  private static List<SourceFile> filesWith(String table, SourceTree sources) {
    return Stream.of(FileKind.SQL, FileKind.XML, FileKind.YAML, FileKind.JAVA)
        .flatMap(kind -> sources.containingAny(sources.files(kind), List.of(table)).stream())
        .toList();
  }

  /** Returns a class whose package the component scan covers, if possible not one in a jar. */
  private TypeSymbol scannedNeighbor() {
    return Site.libraryOf(listener.file().path()).isEmpty()
            && listener.declaration().annotations().stream()
                .anyMatch(each -> STEREOTYPES.contains(each.simpleName()))
        ? listener
        : application().orElse(listener);
  }

  private Optional<TypeSymbol> application() {
    return project()
        .ownTypesMentioning("SpringBootApplication")
        .filter(type -> type.declaration().annotation("SpringBootApplication").isPresent())
        .findFirst();
  }

  /**
   * Returns whether the build has {@code @DependsOnDatabaseInitialization}. It came with Spring
   * Boot 2.5, and version 4 has moved it to {@code spring-boot-sql}.
   */
  private boolean ordersAfterMigrations() {
    boolean hasSqlModule =
        module.dependencies().artifacts().stream()
            .filter(artifact -> artifact.contains("spring-boot"))
            .anyMatch(artifact -> SQL_MODULES.stream().anyMatch(artifact::contains));
    return stores
        .boot()
        .filter(version -> version.major() > 2 || (version.major() == 2 && version.minor() >= 5))
        .filter(version -> version.major() < 4 || hasSqlModule)
        .isPresent();
  }

  /** Returns JPA wherever the database has it, since only JPA's transaction covers both clients. */
  private Client client() {
    boolean jpa =
        (stores.hasDataModule("jpa") || project().mentions("JpaRepository", "EntityManager"))
            && database
                .filter(beans -> !beans.primary() && beans.entityManagerFactory().isEmpty())
                .isEmpty();
    if (!jpa) {
      return Client.JDBC;
    }
    boolean javax =
        !project().usesPackage("jakarta.persistence")
            && (project().usesPackage("javax.persistence")
                || stores.boot().filter(version -> version.major() < 3).isPresent());
    return javax ? Client.JAVAX_PERSISTENCE : Client.JAKARTA_PERSISTENCE;
  }
}

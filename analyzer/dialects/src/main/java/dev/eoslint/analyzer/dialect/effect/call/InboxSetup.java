package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.facts.DatabaseBeans;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxClass.Client;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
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

  Optional<InboxClass> find() {
    if (hasOtherTransactions()) {
      return Optional.empty();
    }
    List<String> prefix =
        database.filter(beans -> !beans.primary()).stream()
            .flatMap(beans -> Words.of(beans.dataSource()).stream())
            .filter(word -> !PLAIN_WORDS.contains(word))
            .toList();
    Optional<TypeSymbol> written =
        Stream.of(nameOf(prefix, "KafkaInbox"), nameOf(prefix, "KafkaRecordInbox"))
            .flatMap(this::typesNamed)
            .filter(InboxSetup::isInbox)
            .findFirst();
    // Code that followed other advice may have a class or a table of the usual name.
    boolean taken = typesNamed(nameOf(prefix, "KafkaInbox")).findAny().isPresent() || hasTable();
    TypeSymbol home = written.orElseGet(this::scannedNeighbor);
    Client client = client();
    SchemaTools tools = new SchemaTools(module, stores.dialect());
    return Optional.of(
        new InboxClass(
            written
                .map(type -> type.declaration().name())
                .orElse(nameOf(prefix, taken ? "KafkaRecordInbox" : "KafkaInbox")),
            written.isPresent(),
            written.map(type -> hasCalls(type, 3)).orElse(true),
            module.unit().main(),
            Folders.parent(home.file().path()),
            home.file().packageName(),
            client,
            database
                .filter(beans -> !beans.primary())
                .map(beans -> beans.entityManagerFactory().orElse(beans.dataSource())),
            tools.qualified(taken ? "kafka_record_inbox" : "kafka_inbox", database),
            stores.dialect(),
            tools.find(database, client != Client.JDBC && hibernateFinds(home))));
  }

  private JavaProject project() {
    return module.project();
  }

  private boolean hasOtherTransactions() {
    return project().mentions("JtaTransactionManager", "HibernateTransactionManager")
        || module.dependencies().artifacts().stream()
            .anyMatch(artifact -> OTHER_TRANSACTIONS.stream().anyMatch(artifact::contains));
  }

  private static String nameOf(List<String> prefix, String name) {
    return prefix.stream().map(Words::capitalized).collect(Collectors.joining()) + name;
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

  /** Returns whether something other than an inbox class has a table {@code kafka_inbox}. */
  private boolean hasTable() {
    return project().typesMentioning("runOnce").noneMatch(InboxSetup::isInbox)
        && Stream.of(FileKind.SQL, FileKind.XML, FileKind.YAML, FileKind.JAVA)
            .flatMap(
                kind ->
                    project()
                        .sources()
                        .containingAny(
                            project().sources().files(kind), List.of("kafka_inbox", "KAFKA_INBOX"))
                        .stream())
            .findAny()
            .isPresent();
  }

  /** Returns a class whose package the component scan covers. */
  private TypeSymbol scannedNeighbor() {
    return listener.declaration().annotations().stream()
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

  /** Returns whether Hibernate would create the table of an entity beside this class. */
  private boolean hibernateFinds(TypeSymbol neighbor) {
    String name = neighbor.file().packageName() + ".";
    return stores.sets(LibraryName.SCHEMA_GENERATION_SETTING)
        && !project().mentions("EntityScan", "LocalContainerEntityManagerFactoryBean")
        && application()
            .filter(main -> name.startsWith(main.file().packageName() + "."))
            .isPresent();
  }
}

package dev.eoslint.inbox;

import static dev.eoslint.inbox.Billing.INBOX;
import static dev.eoslint.inbox.Billing.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxTable;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command adds the class and the named migration to its build, and changes no file. */
final class InboxFilesTest {
  private static final String MIGRATION = RESOURCES + "db/migration/V2__inbox.sql";
  private static final String LISTENER = "void bill(Order order) { ADD SEND }";
  private static final String LEDGER = "@Autowired @Qualifier(\"ledger\") JdbcTemplate ledger;";
  private static final String BOOKING =
      "void book(Order order) { ledger.update(\"UPDATE books SET total = total + 1\"); SEND }";

  private Path root;

  @BeforeEach
  void createRoot(@TempDir Path folder) throws IOException {
    root = Files.createDirectory(folder.toRealPath().resolve("repository"));
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          org.flywaydb:flyway-core,     db/migration/V1__accounts.sql
          org.liquibase:liquibase-core, db/changelog/db.changelog-master.yaml
          org.postgresql:postgresql,    schema.sql
          """)
  void writesOnlyTheClassWhateverCreatesTheSchema(String library, String file) throws Exception {
    Billing service =
        new Billing(root, false)
            .with("3.5.6", "spring.flyway.default-schema=shop spring.sql.init.mode=always", library)
            .listening(LISTENER, "");
    service.write(RESOURCES + file, "");
    Map<Path, String> before = contents();

    InboxOutcome outcome = service.writeInbox();
    assertThat(outcome.written()).containsExactly(INBOX);
    assertThat(outcome.tables()).containsExactly(new InboxTable("kafka_inbox", false));
    assertThat(contents()).containsAllEntriesOf(before).hasSize(before.size() + 1);
  }

  @ParameterizedTest
  @CsvSource({
    "2.4.13, spring-boot-starter-jdbc, false",
    "2.5.0, spring-boot-starter-jdbc, true",
    "4.2.0, spring-boot-starter-jdbc, true",
    "4.2.0, spring-boot-starter, false"
  })
  void awaitsMigrationsOnlyWhereTheBuildHasTheAnnotation(String boot, String starter, boolean has)
      throws Exception {
    Billing service =
        new Billing(root, false)
            .with(boot, "", "org.springframework:spring-jdbc")
            .listening(LISTENER, "");
    service.write("pom.xml", service.read("pom.xml").replace("spring-boot-starter-jdbc", starter));
    service.writeInbox();

    assertThat(service.read(INBOX).contains("DependsOnDatabaseInitialization")).isEqualTo(has);
  }

  @Test
  void writesTheNamedMigration() throws Exception {
    Billing service = service("");

    assertThat(write("", MIGRATION).written()).containsExactly(MIGRATION, INBOX);
    assertThat(service.read(MIGRATION))
        .isEqualTo(
            """
            CREATE TABLE kafka_inbox (id VARCHAR(255) NOT NULL PRIMARY KEY, outcome VARCHAR(4000), stored_at_millis NUMERIC(19) NOT NULL);
            CREATE INDEX kafka_inbox_stored_at ON kafka_inbox (stored_at_millis);
            """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        LISTENER,
        "void bill(Order order) { inbox.runOnce(order.eventId(), \"bill\", () -> { ADD }); SEND } @Autowired KafkaInbox inbox;"
      })
  void keepsAnExistingClassAndStillWritesItsMigration(String listener) throws Exception {
    Billing service = service("");
    service.writeInbox();
    String edited = service.read(INBOX) + "// ours\n";
    service.write(INBOX, edited);
    service.listening(listener, "");

    InboxOutcome outcome = write("", MIGRATION);
    assertThat(outcome.written()).containsExactly(MIGRATION);
    assertThat(outcome.existing()).containsExactly(INBOX);
    assertThat(service.read(INBOX)).isEqualTo(edited);
    assertThat(service.read(MIGRATION)).startsWith("CREATE TABLE kafka_inbox ");
  }

  @ParameterizedTest
  @CsvSource({
    "pom.xml, it exists already",
    "src, it exists already",
    "pom.xml/V2.sql, is not a folder",
    "../V2.sql, outside this build"
  })
  void writesNothingIfItCannotWriteTheMigration(String file, String reason) throws Exception {
    service("");

    assertRefused("", file, reason);
  }

  @Test
  void refusesOneMigrationForTwoApplications() throws Exception {
    service("gates");
    service("tolls");

    assertRefused("", MIGRATION, "each of the applications in 'gates', 'tolls'");
    assertThat(write("gates", MIGRATION).written()).containsExactly(MIGRATION, "gates/" + INBOX);
  }

  @Test
  void refusesOneMigrationForTwoDatabases() throws Exception {
    new Billing(root, false)
        .listening(
            LISTENER + LEDGER + "@KafkaListener(topics = \"bookings\") " + BOOKING,
            Billing.TWO_DATABASES);

    assertRefused("", MIGRATION, "several databases");
  }

  @Test
  void writesNothingForAServiceThatNeedsNone() throws Exception {
    Billing service = new Billing(root, false).listening("void bill(Order order) { SEND }", "");

    assertThat(service.writeInbox().written()).isEmpty();
    assertRefused("", MIGRATION, "no listener needs or has an inbox class");
  }

  @ParameterizedTest
  @CsvSource({
    "2ndDataSource, Db2nd, 2ndDataSource",
    "app.ledger-db, AppLedger, app.ledger-db",
    "bücherDb, Bucher, b\\u00fccherDb",
    "账本, U8D26U672C, \\u8d26\\u672c"
  })
  void makesAJavaNameOfAnyBean(String bean, String prefix, String literal) throws Exception {
    Billing service =
        new Billing(root, false)
            .listening(
                BOOKING + LEDGER,
                Billing.TWO_DATABASES
                    .replace("@Bean DataSource", "@Bean(\"ledgerDb\") DataSource")
                    .replace("\"ledgerDb\"", '"' + bean + '"'));
    String path = INBOX.replace("KafkaInbox", prefix + "KafkaInbox");

    assertThat(service.writeInbox().written()).containsExactly(path);
    assertThat(service.read(path))
        .contains("class " + prefix + "KafkaInbox ", "@Qualifier(\"" + literal + "\")");
  }

  @ParameterizedTest
  @CsvSource({
    "accounts, KafkaInbox, kafka_inbox",
    "KAFKA_INBOX, KafkaRecordInbox, kafka_record_inbox"
  })
  void keepsItsNamesBesideItsOwnTable(String existing, String name, String table) throws Exception {
    Billing service = service("");
    String schema = "CREATE TABLE " + existing + " (id TEXT PRIMARY KEY);\n";
    service.write(RESOURCES + "schema.sql", schema);
    String path = INBOX.replace("KafkaInbox", name);
    InboxTable first = service.writeInbox().tables().get(0);
    assertThat(first.name()).isEqualTo(table);
    assertThat(service.writeInbox().tables()).containsExactly(first);

    service.write(RESOURCES + "schema.sql", schema + first.repeatableStatement());
    Files.delete(root.resolve(path));

    assertThat(service.writeInbox().written()).containsExactly(path);
    assertThat(service.read(path)).contains("FROM " + table + " ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gates", "gates/src/main/java/shop/Billing.java"})
  void writesOnlyIntoTheModuleOfItsPath(String input) throws Exception {
    service("gates");
    service("tolls");

    assertThat(writer(input).write(Progress.NONE).written()).containsExactly("gates/" + INBOX);
  }

  @Test
  void leavesAProjectAloneThatOnlyLiesInTheFolderOfTheBuild() throws Exception {
    service("");
    service("tolls");
    InboxWriter writer = writer("", module("src/main/java"));

    assertThat(writer.write(Progress.NONE).written()).containsExactly(INBOX);
    assertThat(
            writer
                .withMigration(Optional.of(root.resolve("tolls/" + MIGRATION)))
                .write(Progress.NONE)
                .failures())
        .singleElement()
        .asString()
        .endsWith("outside this build.");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void followsNoLinkOutOfTheProject() throws Exception {
    service("");
    Path outside = Files.createDirectory(root.resolveSibling("outside"));
    Files.createSymbolicLink(root.resolve("db"), outside);
    assertRefused("", "db/V2.sql", "outside this build");

    Path sources = root.resolve("src/main/java/shop");
    Files.createSymbolicLink(sources, Files.move(sources, outside.resolve("shop")));
    assertThat(writer("").write(Progress.NONE).written()).isEmpty();
    assertThat(outside.resolve("shop/KafkaInbox.java")).doesNotExist();
  }

  @Test
  void addsNothingToGeneratedSources() throws Exception {
    service("");
    Files.move(
        root.resolve("src/main/java"),
        Files.createDirectory(root.resolve("target")).resolve("listeners"));

    assertThat(
            writer("target/listeners", module("target/listeners")).write(Progress.NONE).written())
        .isEmpty();
  }

  private Billing service(String folder) throws IOException {
    return new Billing(root.resolve(folder), false).listening(LISTENER, "");
  }

  private ResolvedModule module(String sources) {
    return new ResolvedModule(
        root,
        List.of(root.resolve(sources)),
        List.of(),
        root.resolve("target"),
        Map.of("org.springframework.kafka:spring-kafka", "3.3.10"),
        Map.of(),
        List.of(),
        List.of(),
        CompiledClasses.UNKNOWN);
  }

  private InboxWriter writer(String input, ResolvedModule... modules) {
    return new InboxWriter(
        ShippedLinter.INSTANCE,
        new LintRequest(
            root, List.of(root.resolve(input)), LintSettings.defaults(), List.of(modules)),
        file -> true);
  }

  private InboxOutcome write(String input, String migration) throws CheckException {
    return writer(input)
        .withMigration(Optional.of(root.resolve(migration).normalize()))
        .write(Progress.NONE);
  }

  private void assertRefused(String input, String migration, String reason) throws Exception {
    Map<Path, String> before = contents();

    assertThat(write(input, migration).failures()).singleElement().asString().contains(reason);
    assertThat(contents()).isEqualTo(before);
  }

  /** Returns the text of each file in and beside the project. */
  private Map<Path, String> contents() throws IOException {
    Map<Path, String> contents = new HashMap<>();
    try (Stream<Path> all = Files.walk(root.getParent())) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        contents.put(file, Files.readString(file));
      }
    }
    return contents;
  }
}

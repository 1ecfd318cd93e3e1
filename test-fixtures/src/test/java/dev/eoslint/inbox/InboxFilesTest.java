package dev.eoslint.inbox;

import static dev.eoslint.inbox.Billing.INBOX;
import static dev.eoslint.inbox.Billing.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.fixer.InboxOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inbox class and its table go where the project expects them, and replace nothing. */
final class InboxFilesTest {
  private static final String FLYWAY = "org.flywaydb:flyway-core";
  private static final String LIQUIBASE = "org.liquibase:liquibase-core";
  private static final String TABLE = "CREATE TABLE accounts (id VARCHAR(9) PRIMARY KEY)";

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                                                      | db/migration/V9__a.sql db/migration/V10__b.sql | db/migration/V11
          ''                                                      | db/migration/V1_09__a.sql db/migration/R__b.sql | db/migration/V1_10
          spring.flyway.locations=classpath:sql/{vendor}          | sql/postgresql/V007__a.sql sql/h2/V9__a.sql    | sql/postgresql/V008
          spring.flyway.locations=classpath:/one,classpath:/other | one/V1__a.sql other/V2.5__b.sql                | other/V2.6
          """)
  void followsTheLatestMigrationOfFlyway(String properties, String existing, String next)
      throws Exception {
    Billing service = service(false, properties, FLYWAY);
    for (String file : existing.split(" ", -1)) {
      service.write(RESOURCES + file, TABLE + ";");
    }
    String migration = RESOURCES + next + "__create_kafka_inbox.sql";

    InboxOutcome outcome = service.writeInbox();
    assertThat(pathsOf(outcome)).containsExactly(migration, INBOX);
    assertThat(outcome.steps()).isEmpty();
    assertThat(service.read(migration)).startsWith("CREATE TABLE kafka_inbox (id VARCHAR(255) ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          root.yaml | databaseChangeLog:~- include:~    file: a.sql                         | ~- include:~    file: create-kafka-inbox.sql~    relativeToChangelogFile: true~ | db/
          root.yml  | databaseChangeLog:~  - include:~      file: a.sql~                    | ~  - include:~      file: create-kafka-inbox.sql~                               | db/
          root.xml  | <databaseChangeLog>~<!-- ~<includeAll path="x"/> --></databaseChangeLog> | <include file="create-kafka-inbox.sql" relativeToChangelogFile="true"/>~</databaseChangeLog> | db/
          root.xml  | <databaseChangeLog>~<includeAll path="all/" relativeToChangelogFile="true"/></databaseChangeLog> | ''                                           | db/all/
          root.yaml | databaseChangeLog:~  - includeAll:~      path: classpath:/db/changes~ | ''                                                                              | db/changes/
          """)
  void isIncludedOnceByLiquibase(String name, String log, String added, String folder)
      throws Exception {
    Billing service = service(false, "spring.liquibase.change-log=classpath:db/" + name, LIQUIBASE);
    String file = RESOURCES + "db/" + name;
    service.write(file, log.replace('~', '\n'));

    assertThat(service.writeInbox().steps()).isEmpty();
    assertThat(service.read(RESOURCES + folder + "create-kafka-inbox.sql"))
        .startsWith("--liquibase formatted sql\n\n--changeset ");
    assertThat(service.read(file)).contains(added.replace('~', '\n'));
    assertThat(service.read(file).contains("create-kafka-inbox")).isEqualTo(!added.isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A;~        | A;~~NEW;~
          A;~B -- b  | A;~B -- b~;~~NEW;~
          A~B        | A~B~~NEW~
          A;^~       | A;^~^~NEW;^~
          """)
  void continuesAScriptInItsOwnStyle(String before, String after) throws Exception {
    Billing service = service(false, "spring.sql.init.mode=always");
    service.write(RESOURCES + "schema.sql", before.replace('~', '\n').replace('^', '\r'));

    assertThat(service.writeInbox().steps()).isEmpty();
    assertThat(
            service
                .read(RESOURCES + "schema.sql")
                .replaceFirst("CREATE TABLE IF NOT EXISTS kafka_inbox \\(.*\\)", "NEW"))
        .isEqualTo(after.replace('~', '\n').replace('^', '\r'));
  }

  @Test
  void saysThatNothingRunsItsScript() throws Exception {
    InboxOutcome outcome = service(false, "").writeInbox();

    assertThat(pathsOf(outcome)).containsExactly(RESOURCES + "schema.sql", INBOX);
    assertThat(outcome.steps()).singleElement().asString().startsWith("Before you deploy, create");
  }

  @Test
  void letsHibernateCreateTheTableInItsSchema() throws Exception {
    Billing service =
        service(
            true,
            "spring.jpa.hibernate.ddl-auto=update spring.jpa.properties.hibernate.default_schema=shop");

    assertThat(pathsOf(service.writeInbox())).containsExactly(INBOX);
    assertThat(service.read(INBOX))
        .contains(
            "@Table(name = \"kafka_inbox\", schema = \"shop\")",
            "FROM shop.kafka_inbox",
            "import jakarta.persistence.Entity;");
  }

  @Test
  void keepsTheCaseOfIdsOnMysql() throws Exception {
    Billing service = service(false, "");
    String settings = RESOURCES + "application.properties";
    service.write(settings, service.read(settings).replace("postgresql", "mysql"));
    service.writeInbox();

    assertThat(service.read(RESOURCES + "schema.sql")).contains("COLLATE utf8mb4_bin");
  }

  @Test
  void takesOtherNamesBesideAnotherTableOfItsName() throws Exception {
    Billing service = service(false, "");
    service.write(RESOURCES + "schema.sql", "CREATE TABLE kafka_inbox (id TEXT PRIMARY KEY);\n");
    service.writeInbox();

    assertThat(service.read("src/main/java/shop/KafkaRecordInbox.java"))
        .contains("FROM kafka_record_inbox");
    assertThat(service.read(RESOURCES + "schema.sql")).contains("EXISTS kafka_record_inbox");
  }

  @Test
  void writesNothingTheSecondTime() throws Exception {
    Billing service = service(false, "");
    service.writeInbox();
    String edited = service.read(INBOX) + "// ours\n";
    service.write(INBOX, edited);

    InboxOutcome outcome = service.writeInbox();
    assertThat(outcome.written()).isEmpty();
    assertThat(outcome.existing()).containsExactly(INBOX);
    assertThat(service.read(INBOX)).isEqualTo(edited);
  }

  @Test
  void addsNoClassWithoutItsTable() throws Exception {
    Billing service = service(false, "");
    Files.createDirectory(root.resolve(RESOURCES + "schema.sql"));

    assertThat(service.writeInbox().failures()).singleElement().asString().contains(INBOX);
    assertThat(root.resolve(INBOX)).doesNotExist();
  }

  @Test
  void writesNothingForAServiceThatNeedsNone() throws Exception {
    Billing service = new Billing(root, false).listening("void bill(Order order) { SEND }", "");

    assertThat(service.writeInbox().written()).isEmpty();
  }

  private Billing service(boolean jpa, String properties, String... libraries) throws IOException {
    return new Billing(root, jpa)
        .with("3.5.6", properties, libraries)
        .listening("void bill(Order order) { ADD SEND }", "");
  }

  private static List<String> pathsOf(InboxOutcome outcome) {
    return outcome.written().stream().map(InboxOutcome.Written::path).toList();
  }
}

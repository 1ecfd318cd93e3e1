package dev.eoslint.stores;

import dev.eoslint.stores.Surroundings.Managers;
import dev.eoslint.stores.Surroundings.SchemaTool;
import dev.eoslint.stores.Surroundings.Second;
import dev.eoslint.stores.Surroundings.Transaction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The dependencies, settings, beans and migrations of a generated service. */
record Wiring(Surroundings choices) {

  /** A second database on the server. Only a tenant's rows belong in it. */
  static final String OTHER_DATABASE = "shop";

  private static final Parts CLIENTS =
      Parts.read(Path.of("src/test/resources/surroundings/clients.yml"));

  Parts client() {
    return CLIENTS.under(choices.client().name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  /** Returns the URL of the second database, given that of the first. */
  static String otherDatabaseBeside(String url) {
    return url.replaceFirst("/\\w+\\?", "/" + OTHER_DATABASE + "?");
  }

  Project project(Path root) {
    return new Project(
        client()
            .with(
                Map.of(
                    "server", choices.server(),
                    "starter", hasTwoKindsOfManager() ? "data-jpa" : client().text("starter"),
                    "dependencies", dependencies(),
                    "imports", imports(),
                    "properties", properties())),
        choices.boot(),
        root);
  }

  /** Returns the name of the manager of the database that is written to, if one is declared. */
  String manager() {
    if (hasTwoKindsOfManager()) {
      return "plainSql";
    }
    return choices.hasSecondDatabase() ? "ledgerTransactions" : "transactionManager";
  }

  /** Returns the bean method of a primary manager of the database that is written to. */
  String primaryManager() {
    return managerBean(
        "@Primary ", "transactionManager", choices.hasSecondDatabase() ? "ledger" : "");
  }

  /** Returns the class with the bean methods, and the types that only the wiring needs, by name. */
  Map<String, String> classes() {
    Map<String, String> classes = new TreeMap<>(Map.of("Wiring", source()));
    Parts jpa = CLIENTS.under("data-jpa").under("types");
    if (hasTwoKindsOfManager()) {
      classes.put("Account", jpa.text("Account"));
      classes.put("Accounts", jpa.text("Accounts"));
    }
    if (choices.schemaTool() == SchemaTool.HIBERNATE) {
      classes.put("Payment", Bean.withMember(jpa.text("Payment"), CLIENTS.text("foreignKey")));
    }
    if (choices.twist() == Twist.ROUTING) {
      classes.put("Tenants", CLIENTS.text("tenants"));
    }
    return classes;
  }

  private boolean hasTwoKindsOfManager() {
    return choices.twist() == Twist.JDBC_MANAGER_BESIDE_JPA;
  }

  private String source() {
    String scan = choices.hasSecondDatabase() ? client().text("ledgerScan") : "";
    return ("@Configuration\n" + scan).strip()
        + "\npublic class Wiring {\n"
        + (databases() + managers() + templates()).indent(2)
        + "}\n";
  }

  /** Writes the files from which the schema tool creates the tables. */
  void writeSchema(Path resources) throws IOException {
    String sql = CLIENTS.text("schema");
    Map<String, String> files =
        switch (choices.schemaTool()) {
          case SCHEMA_SQL -> Map.of("schema.sql", sql);
          case HIBERNATE -> Map.of();
          case FLYWAY -> Map.of("db/migration/V1__accounts.sql", sql);
          case LIQUIBASE_YAML ->
              Map.of(
                  "db/changelog/changes/001-accounts.sql",
                  "--liquibase formatted sql\n--changeset billing:1\n" + sql,
                  "db/changelog/db.changelog-master.yaml",
                  """
                  databaseChangeLog:
                    - include:
                        file: db/changelog/changes/001-accounts.sql
                  """);
          case LIQUIBASE_XML ->
              Map.of(
                  "db/changelog.xml",
                  """
                  <databaseChangeLog xmlns="http://www.liquibase.org/xml/ns/dbchangelog"
                      xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
                      xsi:schemaLocation="http://www.liquibase.org/xml/ns/dbchangelog
                        http://www.liquibase.org/xml/ns/dbchangelog/dbchangelog-4.9.xsd">
                    <changeSet id="1" author="billing"><sql>%s</sql></changeSet>
                  </databaseChangeLog>
                  """
                      .formatted(sql));
        };
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = resources.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
  }

  private String dependencies() {
    boolean old = choices.isOldBoot();
    boolean mysql = choices.server() == Server.MYSQL;
    String starter = "org.springframework.boot:spring-boot-starter-";
    String tool =
        switch (choices.schemaTool()) {
          case SCHEMA_SQL, HIBERNATE -> "";
          case FLYWAY ->
              (old ? "org.flywaydb:flyway-core" : starter + "flyway")
                  + (mysql
                      ? " org.flywaydb:flyway-mysql"
                      : old ? "" : " org.flywaydb:flyway-database-postgresql");
          case LIQUIBASE_YAML, LIQUIBASE_XML ->
              old ? "org.liquibase:liquibase-core" : starter + "liquibase";
        };
    return String.join(
        " ",
        client().text(old ? "oldDependencies" : "newDependencies"),
        mysql ? "com.mysql:mysql-connector-j" : "",
        tool,
        choices.transaction() == Transaction.JTA && !choices.client().isJpa()
            ? "jakarta.transaction:jakarta.transaction-api"
            : "");
  }

  private String imports() {
    String boot = "org.springframework.boot.";
    return String.join(
        " ",
        CLIENTS.text("imports"),
        client().text("imports"),
        choices.transaction() == Transaction.JTA ? "jakarta.transaction.Transactional" : "",
        boot
            + (choices.isOldBoot() ? "autoconfigure.flyway" : "flyway.autoconfigure")
            + ".FlywayDataSource",
        boot
            + (choices.isOldBoot() ? "autoconfigure.liquibase" : "liquibase.autoconfigure")
            + ".LiquibaseDataSource");
  }

  private String properties() {
    String all = "spring.kafka.consumer.value-deserializer=example.OrderDeserializer\n";
    if (choices.input().isBatch()) {
      all += "spring.kafka.listener.type=batch\n";
    }
    if (choices.schemaTool() == SchemaTool.LIQUIBASE_XML) {
      all += "spring.liquibase.change-log=classpath:db/changelog.xml\n";
    }
    if (choices.schemaTool() == SchemaTool.HIBERNATE) {
      all += "spring.jpa.hibernate.ddl-auto=update\n";
    }
    String url = choices.server().setting(choices.boot()).split("=", 2)[1];
    if (choices.twist() == Twist.ROUTING) {
      return all + "north.url=%s\nsouth.url=%s\n".formatted(url, otherDatabaseBeside(url));
    }
    if (choices.hasSecondDatabase()) {
      return all
          + "ledger.db.jdbc-url=%s\nshop.db.jdbc-url=%s\n%s"
              .formatted(url, otherDatabaseBeside(url), client().text("ledgerProperties"));
    }
    return choices.schemaTool() == SchemaTool.SCHEMA_SQL
        ? all + "spring.sql.init.mode=always"
        : all;
  }

  private String databases() {
    if (!choices.hasSecondDatabase()) {
      return choices.twist() == Twist.ROUTING ? CLIENTS.text("routing") : "";
    }
    String migrated =
        switch (choices.schemaTool()) {
          case SCHEMA_SQL, HIBERNATE -> "";
          case FLYWAY -> "@FlywayDataSource ";
          case LIQUIBASE_YAML, LIQUIBASE_XML -> "@LiquibaseDataSource ";
        };
    String initializer =
        """
        @Bean DataSourceInitializer ledgerSchema(@Qualifier("ledgerDb") DataSource db) {
          var initializer = new DataSourceInitializer();
          initializer.setDataSource(db);
          initializer.setDatabasePopulator(new ResourceDatabasePopulator(new ClassPathResource("schema.sql")));
          return initializer;
        }
        """;
    return """
    @Bean @Primary @ConfigurationProperties("shop.db")
    DataSource shopDb() { return DataSourceBuilder.create().build(); }
    @Bean %s@ConfigurationProperties("ledger.db")
    DataSource ledgerDb() { return DataSourceBuilder.create().build(); }
    """
            .formatted(migrated)
        + (migrated.isEmpty() ? initializer : "")
        + client()
            .text("ledger")
            .replace("DIALECT", choices.server() == Server.MYSQL ? "MYSQL" : "POSTGRES");
  }

  private String managers() {
    Managers declared = choices.managers();
    String all = "";
    if (hasTwoKindsOfManager()) {
      all = CLIENTS.text("twoKindsOfManager");
    } else if (declared.hasDatabase()) {
      String primary = declared.hasPrimary() ? "@Primary " : "";
      all =
          choices.hasSecondDatabase()
              ? managerBean(primary, "shopTransactions", "shop")
                  + managerBean("", manager(), "ledger")
              : managerBean(primary, manager(), "");
    }
    if (declared.hasKafka()) {
      all +=
          """
          @Bean KafkaTransactionManager<?, ?> %s(ProducerFactory<?, ?> producers) {
            return new KafkaTransactionManager<>(producers);
          }
          """
              .formatted(
                  declared == Managers.KAFKA_AS_TRANSACTION_MANAGER
                      ? "transactionManager"
                      : "kafkaTransactionManager");
    }
    return all;
  }

  private String managerBean(String primary, String name, String database) {
    boolean jpa = choices.client().isJpa();
    return """
    @Bean %1$s%2$s %3$s(%4$s%5$s source) {
      return new %2$s(source);
    }
    """
        .formatted(
            primary,
            jpa ? "JpaTransactionManager" : "JdbcTransactionManager",
            name,
            database.isEmpty()
                ? ""
                : "@Qualifier(\"%s%s\") ".formatted(database, jpa ? "Entities" : "Db"),
            jpa ? "EntityManagerFactory" : "DataSource");
  }

  private String templates() {
    return choices.second() != Second.SECOND_TEMPLATE
        ? ""
        : """
        @Bean KafkaTemplate<String, String> billingTemplate(ProducerFactory<String, String> producers) {
          return new KafkaTemplate<>(producers);
        }
        @Bean KafkaTemplate<String, String> auditTemplate(ProducerFactory<String, String> producers) {
          return new KafkaTemplate<>(producers);
        }
        """;
  }
}

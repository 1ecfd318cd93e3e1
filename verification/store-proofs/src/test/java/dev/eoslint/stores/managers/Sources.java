package dev.eoslint.stores.managers;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a Spring Boot service with one starter. The same classes are linted and run. */
record Sources(String boot, Starter starter, Path root) {

  static final String PREFIX = "spring.kafka.producer.transaction-id-prefix=seats-${random.uuid}-";

  private static final String IMPORTS =
      """
      jakarta.persistence.Entity jakarta.persistence.EntityManager
      jakarta.persistence.EntityManagerFactory java.util.Map java.util.UUID javax.sql.DataSource
      org.apache.ibatis.annotations.Mapper org.apache.ibatis.annotations.Update org.jooq.DSLContext
      org.springframework.beans.factory.annotation.Autowired
      org.springframework.boot.autoconfigure.SpringBootApplication
      org.springframework.context.annotation.Bean org.springframework.context.annotation.Configuration
      org.springframework.context.annotation.Primary
      org.springframework.data.mongodb.MongoDatabaseFactory
      org.springframework.data.mongodb.MongoTransactionManager
      org.springframework.data.mongodb.core.MongoTemplate
      org.springframework.data.mongodb.core.query.Criteria
      org.springframework.data.mongodb.core.query.Query
      org.springframework.data.repository.CrudRepository org.springframework.jdbc.core.JdbcTemplate
      org.springframework.jdbc.datasource.DataSourceTransactionManager
      org.springframework.kafka.annotation.KafkaListener
      org.springframework.kafka.core.DefaultKafkaProducerFactory
      org.springframework.kafka.core.ProducerFactory
      org.springframework.kafka.transaction.KafkaTransactionManager
      org.springframework.orm.jpa.JpaTransactionManager org.springframework.stereotype.Component
      org.springframework.transaction.PlatformTransactionManager
      org.springframework.transaction.annotation.Transactional
      org.springframework.transaction.support.TransactionTemplate
      """;

  private static final String JOOQ_FOR_JAVA_17 = "<jooq.version>3.19.26</jooq.version>";

  private static final String MAPPER =
      """
      @Mapper
      public interface SeatMapper {
        @Update("UPDATE seat SET free = TRUE WHERE id = #{id}")
        void release(String id);
      }
      """;

  /** Writes the build, the settings and the classes that every listener shares. */
  void writeApplication(boolean prefix) throws IOException {
    Path resources = Files.createDirectories(root.resolve("src/main/resources"));
    Files.writeString(root.resolve("pom.xml"), pom());
    Files.writeString(
        resources.resolve("application.properties"),
        "spring.kafka.consumer.isolation-level=read_committed\n" + (prefix ? PREFIX + "\n" : ""));
    write("App", "@SpringBootApplication\npublic class App {}\n");
    if (starter.isRelational() && starter != Starter.JPA) {
      Files.writeString(
          resources.resolve("schema.sql"),
          "CREATE TABLE seat (id VARCHAR(20) PRIMARY KEY, free BOOLEAN);\n");
    }
    if (starter == Starter.MYBATIS) {
      write("SeatMapper", MAPPER);
    } else if (!starter.entity().isEmpty()) {
      write("Seat", starter.entity());
    }
  }

  void writeListener(Use use) throws IOException {
    write(use.className(), use.source(starter));
    if (use == Use.REPOSITORY) {
      write("Seats", "public interface Seats extends CrudRepository<Seat, String> {}\n");
    }
  }

  /**
   * Writes the configuration classes under names that begin with {@code stem}, and returns them.
   */
  List<String> writeConfigurations(Setup setup, String stem) throws IOException {
    List<String> names = new ArrayList<>();
    for (String body : setup.configurations()) {
      String name = stem + (char) ('A' + names.size());
      write(name, "@Configuration\npublic class %s {\n%s}\n".formatted(name, body.indent(2)));
      names.add(name);
    }
    return names;
  }

  private void write(String name, String source) throws IOException {
    String imports = IMPORTS + (starter == Starter.JPA ? "jakarta.persistence.Id" : "");
    String file =
        Stream.of(imports.split("\\s+", 0))
            .filter(type -> mentions(source, type.substring(type.lastIndexOf('.') + 1)))
            .map("import %s;\n"::formatted)
            .collect(joining("", "package example;\n\n", "\n" + source));
    Files.writeString(
        Files.createDirectories(root.resolve("src/main/java/example")).resolve(name + ".java"),
        boot.startsWith("2.") ? file.replace("jakarta.", "javax.") : file);
  }

  private static boolean mentions(String source, String name) {
    return source.contains(name)
        && Pattern.compile("(?<![.\\w])" + name + "\\b").matcher(source).find();
  }

  private String pom() {
    String dependencies =
        Stream.of(
                starter.artifact(boot),
                boot.startsWith("4.")
                    ? "org.springframework.boot:spring-boot-starter-kafka"
                    : "org.springframework.kafka:spring-kafka",
                "jakarta.transaction:jakarta.transaction-api",
                starter.isRelational() ? "com.h2database:h2" : "")
            .filter(artifact -> !artifact.isEmpty())
            .map(artifact -> artifact.split(":", 0))
            .map(parts ->
                "    <dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>\n"
                    .formatted(
                        parts[0],
                        parts[1],
                        parts.length > 2 ? "<version>" + parts[2] + "</version>" : ""))
            .collect(joining());
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
        <relativePath/>
      </parent>
      <groupId>example</groupId>
      <artifactId>%s</artifactId>
      <properties>
        <java.version>17</java.version>
        %s
      </properties>
      <dependencies>
    %s  </dependencies>
    </project>
    """
        .formatted(
            boot,
            starter + "-" + boot,
            boot.startsWith("4.") ? JOOQ_FOR_JAVA_17 : "",
            dependencies);
  }
}

package dev.eoslint.inbox;

import static java.util.stream.Collectors.joining;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A Spring Boot service with Kafka transactions, to which a test gives a listener. */
record Billing(Path root, boolean jpa) {
  static final String INBOX = "src/main/java/shop/KafkaInbox.java";
  static final String RESOURCES = "src/main/resources/";

  /** Two databases, of which the shop's is primary. */
  static final String TWO_DATABASES =
      """
      @Configuration class Databases {
        @Bean @Primary DataSource shopDb() { return DataSourceBuilder.create().build(); }
        @Bean DataSource ledgerDb() { return DataSourceBuilder.create().build(); }
        @Bean @Primary JdbcTemplate jdbc(DataSource db) { return new JdbcTemplate(db); }
        @Bean JdbcTemplate ledger(@Qualifier("ledgerDb") DataSource db) { return new JdbcTemplate(db); }
      }
      """;

  private static final String IMPORTS =
      """
      package shop;
      import java.io.IOException;
      import java.nio.file.*;
      import java.util.*;
      import java.util.concurrent.*;
      import javax.sql.DataSource;
      import org.apache.kafka.clients.consumer.*;
      import org.springframework.beans.factory.annotation.*;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.boot.jdbc.DataSourceBuilder;
      import org.springframework.context.annotation.*;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.KafkaTemplate;
      import org.springframework.mail.*;
      import org.springframework.stereotype.*;
      import org.springframework.transaction.annotation.Propagation;
      import org.springframework.transaction.annotation.Transactional;
      """;

  private static final String OF_JPA =
      """
      @Entity class Account { @Id String id; long credit; long getCredit() { return credit; } void setCredit(long left) { credit = left; } }
      @Entity class Invoice { @Id @GeneratedValue Long id; String text; Invoice(String text) { this.text = text; } }
      interface Accounts extends org.springframework.data.jpa.repository.JpaRepository<Account, String> {}
      interface Invoices extends org.springframework.data.jpa.repository.JpaRepository<Invoice, Long> {}
      """;

  /**
   * Writes the build and the settings.
   *
   * @param libraries further artifacts, as {@code group:name}
   */
  Billing with(String boot, String properties, String... libraries) throws IOException {
    String starter = "org.springframework.boot:spring-boot-starter-" + (jpa ? "data-jpa" : "jdbc");
    write(
        "pom.xml",
        """
        <project><modelVersion>4.0.0</modelVersion><artifactId>billing</artifactId>
        <parent><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-parent</artifactId><version>%s</version></parent>
        <dependencies>%s</dependencies></project>
        """
            .formatted(
                boot,
                Stream.concat(
                        Stream.of(starter, "org.springframework.kafka:spring-kafka"),
                        Stream.of(libraries))
                    .map(each -> each.replace(":", "</groupId><artifactId>"))
                    .map("<dependency><groupId>%s</artifactId></dependency>"::formatted)
                    .collect(joining("\n"))));
    write(
        RESOURCES + "application.properties",
        """
        spring.datasource.url=jdbc:postgresql://db/billing
        spring.kafka.consumer.group-id=billing
        spring.kafka.consumer.isolation-level=read_committed
        spring.kafka.producer.transaction-id-prefix=billing-${random.uuid}-
        """
            + properties.replace(' ', '\n'));
    return this;
  }

  /**
   * Writes the code. {@code ADD} stands for a write that a retry repeats, and {@code SEND} for a
   * send.
   *
   * @param listener the members of the listener's class, from the annotations of its method on
   */
  Billing listening(String listener, String types) throws IOException {
    if (!Files.exists(root.resolve("pom.xml"))) {
      with("3.5.6", "");
    }
    String fields =
        "@Autowired KafkaTemplate<String, String> kafka; @Autowired JdbcTemplate jdbc; "
            + (jpa ? "@Autowired Accounts accounts; @Autowired Invoices invoices; " : "");
    String code =
        """
        @SpringBootApplication class App {}
        record Order(String eventId, String customer, long price, List<String> items) {}
        class Refusal extends RuntimeException {}
        @Component class Billing { FIELDS
        @KafkaListener(topics = "orders") %s
        }
        %s
        """
            .formatted(listener, types + (jpa ? OF_JPA : ""))
            .replace("FIELDS", fields)
            .replace(
                "ADD",
                jpa
                    ? "invoices.save(new Invoice(order.customer()));"
                    : "jdbc.update(\"UPDATE accounts SET points = points + 1 WHERE id = ?\", order.customer());")
            .replace("SEND", "kafka.send(\"billed\", order.customer());");
    String imports = IMPORTS + (jpa ? "import jakarta.persistence.*;\n" : "");
    write("src/main/java/shop/Billing.java", imports + code.replace("; ", ";\n"));
    return this;
  }

  InboxOutcome writeInbox() throws CheckException {
    return new InboxWriter(ShippedLinter.INSTANCE, request(), file -> true).write(Progress.NONE);
  }

  /** Returns what fails a build with {@code failOnUnchecked}. */
  List<Finding> failing() {
    return ShippedLinter.INSTANCE.lint(request()).unfolded().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .toList();
  }

  private LintRequest request() {
    return new LintRequest(
        root,
        List.of(root),
        LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(true)));
  }

  String read(String path) throws IOException {
    return Files.readString(root.resolve(path));
  }

  void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }
}

package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.proofs.beans.Boot;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** The sources and properties of a Spring Boot application, which is linted and then started. */
final class BootProject {
  private static final Path SOURCES = Path.of("src", "test", "java");
  private static final String READ_COMMITTED =
      "spring.kafka.consumer.isolation-level=read_committed";

  private final Broker broker;
  private final String name = "proof-" + UUID.randomUUID();
  private final List<Class<?>> beans = new ArrayList<>(List.of(Boot.class));
  private final List<String> properties = new ArrayList<>();
  private boolean jpa;
  private Map<String, String> outputConfig = Map.of();

  BootProject(Broker broker, Class<?>... beans) {
    this.broker = broker;
    this.beans.addAll(List.of(beans));
    properties.addAll(
        List.of(
            "input=" + name,
            "group=" + name,
            "spring.main.banner-mode=off",
            "logging.level.root=off",
            "spring.kafka.bootstrap-servers=" + broker.bootstrapServers(),
            "spring.kafka.template.default-topic=" + name + "-out",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            READ_COMMITTED,
            "spring.kafka.consumer.fetch-max-wait=20ms",
            "spring.kafka.listener.poll-timeout=100ms"));
  }

  BootProject transactional() {
    properties.add("spring.kafka.producer.transaction-id-prefix=${POD_NAME}-");
    return this;
  }

  BootProject ackMode(String mode) {
    properties.add("spring.kafka.listener.ack-mode=" + mode);
    return this;
  }

  BootProject autoCommit() {
    properties.add("spring.kafka.consumer.enable-auto-commit=true");
    return this;
  }

  BootProject with(String property) {
    properties.add(property);
    return this;
  }

  /** Asks for {@code read_committed} with this key instead of Spring Boot's own. */
  BootProject isolationLevelAs(String key) {
    properties.remove(READ_COMMITTED);
    return with(key + "=read_committed");
  }

  BootProject withJpa() {
    jpa = true;
    return this;
  }

  /**
   * Makes the broker reject a {@link BootApplication#LARGE} record, some time after {@code send}
   * has returned.
   */
  BootProject rejectingOutput() {
    outputConfig = Map.of("max.message.bytes", "200");
    properties.add("spring.kafka.producer.properties.linger.ms=1000");
    return this;
  }

  /** Starts the application, after checking that exactly these rules warn of it. */
  BootApplication start(String... rules) {
    Path folder = Machine.temporaryFolder();
    try {
      Path file = write(folder);
      LintResult result = lint(folder);
      assertThat(warnings(result)).containsExactlyInAnyOrder(rules);
      createTopics();
      String excluded =
          jpa
              ? ""
              : HibernateJpaAutoConfiguration.class.getName()
                  + ","
                  + JpaRepositoriesAutoConfiguration.class.getName();
      ConfigurableApplicationContext context =
          new SpringApplication(beans.toArray(Class<?>[]::new))
              .run(
                  "--spring.config.location=" + file.toUri(),
                  "--spring.autoconfigure.exclude=" + excluded,
                  "--POD_NAME=" + name);
      return new BootApplication(context, broker, name, result);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      Machine.delete(folder);
    }
  }

  private Path write(Path folder) throws IOException {
    for (Class<?> bean : beans) {
      String file = bean.getName().replace('.', '/') + ".java";
      Path copy = folder.resolve("src/main/java").resolve(file);
      Files.createDirectories(copy.resolveSibling(""));
      Path own = SOURCES.resolve(file);
      Files.copy(Files.exists(own) ? own : Repository.sourceOf(bean), copy);
    }
    Path resources = Files.createDirectories(folder.resolve("src/main/resources"));
    return Files.write(resources.resolve("application.properties"), properties);
  }

  private static LintResult lint(Path folder) {
    LintResult result =
        new Linter(BuiltInRules.ruleSet())
            .lint(
                new LintRequest(folder, List.of(folder), LintSettings.defaults().withStrict(true)));
    assertThat(result.incomplete()).as("%s", result.notices()).isFalse();
    return result;
  }

  private static List<String> warnings(LintResult result) {
    return result.unfolded().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .map(Finding::rule)
        .distinct()
        .toList();
  }

  private void createTopics() {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      Results.of(
          admin
              .createTopics(
                  List.of(
                      topic(""),
                      topic("-retry"),
                      topic("-dlt"),
                      topic("-out").configs(outputConfig)))
              .all());
    }
  }

  private NewTopic topic(String suffix) {
    return new NewTopic(name + suffix, 1, (short) 1);
  }
}

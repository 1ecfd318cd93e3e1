package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.fix.Fix;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.SettingsException;
import dev.eoslint.analyzer.lint.SettingsFile;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.CompleteLinter;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A small project with a transactional pipeline, for fixing. */
record FixProject(Path root) {

  static final String RELAY = "src/main/java/Relay.java";
  static final String YAML = "src/main/resources/application.yml";
  static final String PROPERTIES = "src/main/resources/application.properties";

  /** All that a consumer of the pipeline needs but {@code isolation.level}. */
  static final String WITHOUT_ISOLATION =
      """
      Properties in = new Properties();
      in.put("bootstrap.servers", "kafka:9092");
      in.put("enable.auto.commit", "false");
      in.put("group.id", "relay");
      """;

  static final String COMPLETE =
      WITHOUT_ISOLATION + "in.put(\"isolation.level\", \"read_committed\");\n";

  private static final CompleteLinter LINTER = new CompleteLinter();
  private static final Linter SHIPPED = ShippedLinter.INSTANCE;

  /**
   * Writes a pipeline of kafka-clients.
   *
   * @param settings statements that fill the map {@code in} of its consumer
   * @param members more members of the class
   */
  FixProject relay(String settings, String members) throws IOException {
    return write(
        RELAY,
        """
        import java.time.Duration;
        import java.util.*;
        import org.apache.kafka.clients.CommonClientConfigs;
        import org.apache.kafka.clients.consumer.KafkaConsumer;
        import org.apache.kafka.clients.producer.KafkaProducer;
        import org.apache.kafka.clients.producer.ProducerRecord;

        class Relay {
          public static void main(String[] args) throws Exception {
        %s    var consumer = new KafkaConsumer<String, String>(in);
            Properties out = new Properties();
            out.put("bootstrap.servers", "kafka:9092");
            out.put("transactional.id", "relay-" + System.getenv("HOSTNAME"));
            var producer = new KafkaProducer<String, String>(out);
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (true) {
              var records = consumer.poll(Duration.ofSeconds(1));
              producer.beginTransaction();
              for (var record : records) {
                producer.send(new ProducerRecord<>("invoices", record.value()));
              }
              producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
              producer.commitTransaction();
            }
          }
        %s}
        """
            .formatted(settings.indent(4), members.indent(2)));
  }

  FixProject relay(String settings) throws IOException {
    return relay(settings, "");
  }

  /** Writes a Spring Boot application whose listener is transactional if a prefix is set. */
  FixProject listener(String members) throws IOException {
    return write(
        RELAY,
        """
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;

        @SpringBootApplication
        class Relay {
          private final KafkaTemplate<String, String> template;

          Relay(KafkaTemplate<String, String> template) {
            this.template = template;
          }

          @KafkaListener(topics = "orders", groupId = "relay")
          void relay(String order) {
            template.send("invoices", order);
          }
        %s}
        """
            .formatted(members.indent(2)));
  }

  FixProject write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).resolveSibling(""));
    Files.writeString(root.resolve(file), content);
    return this;
  }

  FixProject replace(String file, String old, String replacement) throws IOException {
    assertThat(read(file)).contains(old);
    return write(file, read(file).replace(old, replacement));
  }

  String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }

  /** Applies the safe fixes and returns a file. */
  String fixed(String file) throws IOException, CheckException {
    assertThat(LINTER.fixer(root, false).fix(Progress.NONE).skipped()).isEmpty();
    return read(file);
  }

  /** Applies all fixes and returns a file. */
  String fixedUnsafely(String file) throws IOException, CheckException {
    assertThat(LINTER.fixer(root, true).fix(Progress.NONE).skipped()).isEmpty();
    return read(file);
  }

  /** Lints with the project's settings file, or with the defaults if it has none. */
  LintResult result() throws SettingsException {
    return resultWith(settings());
  }

  LintSettings settings() throws SettingsException {
    return SettingsFile.readIn(root, SHIPPED.catalogue());
  }

  private LintResult resultWith(LintSettings settings) {
    return SHIPPED.lint(new LintRequest(root, List.of(root), settings));
  }

  /** Returns all findings of a run with the default settings. */
  List<Finding> defaultFindings() {
    return resultWith(ShippedLinter.WITHOUT_DOUBTS).findings();
  }

  /** Returns the rules whose findings fail a build, apart from what was not checked. */
  List<String> failing() {
    return defaultFindings().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .map(Finding::rule)
        .toList();
  }

  /** Returns the rule of each finding, infos included. */
  List<String> rules() {
    return LINTER.lint(root).findings().stream().map(Finding::rule).toList();
  }

  /** Returns the fix of the first finding of a rule, which has to fire. */
  Optional<Fix> fixOf(String rule) {
    LintResult result = LINTER.lint(root);
    List<Finding> found = result.findings().stream().filter(it -> it.rule().equals(rule)).toList();
    assertThat(found).as("%s among %s", rule, result.findings()).isNotEmpty();
    return result.fixes().of(found.get(0));
  }

  /** Returns why the fix of a rule is unsafe; empty if it is safe. */
  Optional<String> riskOf(String rule) {
    return fixOf(rule).orElseThrow().risk();
  }

  /** Returns the advice of the first finding of a rule, which has to fire. */
  String adviceOf(String rule) {
    List<Finding> all = LINTER.lint(root).findings();
    List<Finding> found = all.stream().filter(it -> it.rule().equals(rule)).toList();
    assertThat(found).as("%s among %s", rule, all).isNotEmpty();
    return found.get(0).fix();
  }
}

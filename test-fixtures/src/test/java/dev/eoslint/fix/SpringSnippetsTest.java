package dev.eoslint.fix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pasting the code of a fix for Spring's wiring makes the build green in one round. */
final class SpringSnippetsTest {
  private static final String OUTSIDE = "send-outside-transaction";
  private static final String MISMATCH = "transaction-manager-mismatch";
  private static final String SWALLOWED = "error-swallowed-in-transaction";
  private static final String SKIPPED = "failure-skipped-then-committed";
  private static final String UNCOMMITTED = "recovered-record-not-committed";
  private static final String OWN = "<your recoverer>";
  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix=relay-${HOSTNAME}-";
  private static final String SEND = "kafka.send(topic, id)";
  private static final String JOB =
      "@Scheduled(fixedRate = 1) public void tick() { publish(\"out\", \"tick\"); }\n";
  private static final String LISTENER =
      "@KafkaListener(topics = \"in\") public void on(String id) { publish(\"out\", id); }\n";
  private static final String CATCH =
      "try { kafka.send(topic, id.substring(1)).get(); } catch (Exception e) { /* ignored */ }";
  private static final String FACTORY =
      """
      @Bean ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
          ConsumerFactory<String, String> consumers, KafkaTransactionManager<?, ?> manager, KafkaTemplate<?, ?> template) {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(consumers);
        /* setters */
        return factory;
      }
      """;
  private static final String SET_MANAGER =
      "factory.getContainerProperties().setKafkaAwareTransactionManager(manager);";
  private static final String CODE =
      """
      import java.util.Map;
      import javax.sql.DataSource;
      import org.apache.kafka.clients.consumer.OffsetAndMetadata;
      import org.apache.kafka.common.TopicPartition;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.context.annotation.*;
      import org.springframework.jdbc.core.*;
      import org.springframework.jdbc.datasource.*;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.config.*;
      import org.springframework.kafka.core.*;
      import org.springframework.kafka.listener.*;
      import org.springframework.kafka.transaction.*;
      import org.springframework.scheduling.annotation.Scheduled;
      import org.springframework.transaction.annotation.Transactional;
      import org.springframework.util.backoff.FixedBackOff;
      /* imports */
      @org.springframework.stereotype.Service class Relay {
        @Autowired KafkaTemplate<String, String> kafka;
        %s
        void publish(String topic, String id) {
          %s
        }
      }
      @Configuration class Wiring {
        /* beans */
      }
      """;

  private FixProject project;

  @BeforeEach
  void createProject(@TempDir Path root) {
    project = new FixProject(root);
  }

  @ParameterizedTest
  @CsvSource({"false, ';'", "false, '.join();'", "true, ';'", "true, '.join();'"})
  void sendGetsTransactionForEveryCaller(boolean shared, String ending) throws IOException {
    write(JOB + (shared ? LISTENER : ""), SEND + ending);
    String code = codeOf(OUTSIDE);
    assertThat(code.contains("kafka.inTransaction()")).isEqualTo(shared);

    replace(ending.equals(";") ? SEND + ending : SEND, code);

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void oneFixCoversJobAndContainerWithoutManager() throws IOException {
    write(JOB + LISTENER, SEND + ".join();");
    insert("beans", FACTORY);
    assertThat(only(OUTSIDE).fix()).contains("setKafkaAwareTransactionManager()");

    replace(SEND, codeOf(OUTSIDE));
    insert("setters", SET_MANAGER);

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void guardedSendAlsoServesAnotherThread() throws IOException {
    write(
        JOB
            + LISTENER
            + "@Scheduled(fixedRate = 1) public void later() { new Thread(() -> publish(\"out\", \"late\")).start(); }",
        SEND + ".join();");

    replace(SEND, codeOf(OUTSIDE));

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void guardedSendJoinsDatabaseTransaction() throws IOException {
    write(
        JOB
            + "@Autowired JdbcTemplate jdbc; @Transactional(\"transactionManager\") public void close(String id) {\njdbc.update(\"DELETE FROM loans WHERE id = ?\", id);\npublish(\"out\", id); }",
        SEND + ".join();");
    String order = only("dual-write").message();

    replace(SEND, codeOf(OUTSIDE));

    assertThat(only("dual-write").message()).isEqualTo(order);
  }

  @Test
  void sharedHelperKeepsItsOwnTransactionForOtherCallers() throws IOException {
    write(JOB + LISTENER, "kafka.executeInTransaction(ops -> ops.send(topic, id));");

    assertThat(only("foreign-producer-in-transaction").fix()).contains("inTransaction() is true");
  }

  @ParameterizedTest
  @ValueSource(strings = {"@Transactional ", "@Transactional(\"transactionManager\") "})
  void onlyPrimaryManagerCuresAnnotationsFarFromKafka(String nearKafka) throws IOException {
    write(nearKafka + LISTENER, SEND + ";");
    insert("imports", "import jakarta.persistence.*; import org.springframework.orm.jpa.*;");
    project.write(
        "src/main/java/Members.java",
        """
        import org.springframework.transaction.annotation.Transactional;
        @org.springframework.stereotype.Service class Members {
          jakarta.persistence.EntityManager entities;
          @Transactional public void add(Object member) { entities.persist(member); }
          @Transactional public void drop(Object member) { entities.remove(member); }
        }
        """);
    assertThat(project.failing()).containsExactly(MISMATCH);
    assertThat(only(MISMATCH).related())
        .anyMatch(place -> place.site().file().endsWith("Members.java"));

    insert("beans", codeOf(MISMATCH));

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void jdbcGetsItsOwnKindOfManager() throws IOException {
    write(
        "@Autowired JdbcTemplate jdbc; @Transactional " + LISTENER,
        "jdbc.update(\"DELETE FROM loans WHERE id = ?\", id);\n" + SEND + ";");

    insert("beans", codeOf(MISMATCH));

    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void rethrownFailureIsNotDroppedByTheDefaultHandler(boolean transactional, boolean ownFactory)
      throws IOException {
    write(LISTENER, CATCH);
    if (!transactional) {
      project.replace(FixProject.PROPERTIES, PREFIX, "");
    }
    if (ownFactory) {
      insert("beans", FACTORY);
      insert("setters", transactional ? SET_MANAGER : "");
    }
    insert("ignored", "throw new IllegalStateException(e);");
    String code = transactional ? processorOf(SKIPPED) : codeOf(SKIPPED);

    insert(
        ownFactory ? "setters" : "beans",
        code.replace("<factory>", "factory").replace("<template>", "template"));

    assertThat(project.failing()).isEmpty();
    assertThat(project.rules()).doesNotContain(SKIPPED, UNCOMMITTED);
  }

  @Test
  void printedErrorHandlerReplacesOneThatDropsRecords() throws IOException {
    String dropping = "@Bean DefaultErrorHandler handler() { return new DefaultErrorHandler(); }";
    write(LISTENER + dropping, SEND + ".get();");
    project.replace(FixProject.PROPERTIES, PREFIX, "");

    project.replace(FixProject.RELAY, dropping, codeOf(SKIPPED));

    assertThat(project.failing()).isEmpty();
    assertThat(project.rules()).doesNotContain(SKIPPED, UNCOMMITTED);
  }

  @Test
  void rethrowAlsoReplacesHandlerThatWouldCommit() throws IOException {
    write(LISTENER, CATCH);
    insert(
        "beans",
        "@Bean DefaultErrorHandler handler(KafkaTemplate<?, ?> kafka) { return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka)); }");

    assertThat(project.adviceOf(SWALLOWED))
        .containsSubsequence(
            "rethrow to a DefaultAfterRollbackProcessor", "in place of the error handler");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @org.springframework.kafka.annotation.RetryableTopic | ''
          '' | @Bean DefaultErrorHandler handler(KafkaTemplate<?, ?> kafka) { return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(kafka)); }
          """)
  void processorKeepsWhatRollsBackPastTheHandler(String annotation, String handler)
      throws IOException {
    write(annotation + " " + LISTENER, SEND + ";");
    insert("beans", handler);
    assertThat(only(SKIPPED).message()).contains("10 rollbacks");

    assertThat(processorOf(SKIPPED).contains(OWN)).isEqualTo(!handler.isEmpty());
    insert("beans", processorOf(SKIPPED).replace(OWN, "new DeadLetterPublishingRecoverer(kafka)"));

    assertThat(project.rules()).doesNotContain(SKIPPED);
  }

  @Test
  void processorOnTheFactoryKeepsWhatRollsBackPastItsHandler() throws IOException {
    write(LISTENER, SEND + ";");
    insert("beans", FACTORY);
    insert(
        "setters",
        SET_MANAGER
            + "factory.setCommonErrorHandler(new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template)));");

    insert(
        "setters",
        processorOf(SKIPPED)
            .replace(OWN, "new DeadLetterPublishingRecoverer(template)")
            .replace("<factory>", "factory")
            .replace("<template>", "template"));

    assertThat(project.rules()).doesNotContain(SKIPPED);
  }

  @Test
  void customizerStopsFencedContainer() throws IOException {
    write(LISTENER, SEND + ";");

    insert("beans", codeOf("abort-without-rewind"));

    assertThat(project.rules()).doesNotContain("abort-without-rewind");
  }

  @Test
  void defaultOfTheContainerTakesNoStepsFromAnotherFinding() throws IOException {
    write(LISTENER, "if (System.currentTimeMillis() % 2 == 0) { return; }" + SEND + ";");

    assertThat(only("offsets-ahead-of-processing").counterexample().steps()).isNotEmpty();
    assertThat(only("abort-without-rewind").counterexample().steps()).isEmpty();
  }

  @Test
  void oldReleaseGetsNoRecovererThatNeedsTheConsumer() throws IOException {
    write(LISTENER, SEND + ";");
    project.replace("build.gradle", "3.3.10", "2.8.11");

    assertThat(codeOf(SKIPPED))
        .contains("DefaultAfterRollbackProcessor", ".DLT")
        .doesNotContain("consumer,", "true");
  }

  @Test
  void recovererThatSendsTheOffsetNeedsNoFlagAndLeavesNothingUnchecked() throws IOException {
    write(LISTENER, SEND + ";");
    insert(
        "beans",
        """
        @Bean AfterRollbackProcessor<Object, Object> afterRollback(KafkaTemplate<?, ?> kafka) {
          var recoverer = new DeadLetterPublishingRecoverer(kafka);
          /* more */
          return new DefaultAfterRollbackProcessor<>(recoverer, new FixedBackOff(5_000, 12));
        }\
        """);

    insert(
        "more", processorOf(UNCOMMITTED).replace(OWN, "recoverer").replace("<template>", "kafka"));
    replace("<>(recoverer,", "<>(recoverer2,");

    assertThat(project.rules()).doesNotContain(UNCOMMITTED);
    assertThat(
            ShippedLinter.INSTANCE
                .lint(
                    new LintRequest(
                        project.root(), List.of(project.root()), LintSettings.defaults()))
                .coverage()
                .mainChecks()
                .unchecked())
        .isEmpty();

    replace("tx.sendOffsetsToTransaction(offsets, consumer.groupMetadata());", "");

    assertThat(project.rules()).contains(UNCOMMITTED);
  }

  private void write(String callers, String publish) throws IOException {
    project
        .write(
            "build.gradle",
            "dependencies { implementation 'org.springframework.kafka:spring-kafka:3.3.10' }")
        .write(
            FixProject.PROPERTIES,
            "spring.kafka.consumer.group-id=relay\nspring.kafka.consumer.isolation-level=read_committed\n"
                + PREFIX)
        .write(FixProject.RELAY, CODE.formatted(callers, publish));
  }

  private void insert(String comment, String code) throws IOException {
    String mark = "/* " + comment + " */";
    replace(mark, code + "\n" + mark);
  }

  private void replace(String old, String code) throws IOException {
    project.replace(FixProject.RELAY, old, code);
  }

  private String codeOf(String rule) {
    String code = only(rule).fixDetails().snippet().orElseThrow().text();
    assertThat(code.lines()).hasSizeLessThanOrEqualTo(5).allMatch(line -> line.length() <= 92);
    return code;
  }

  /** Returns the code of a fix with a recoverer, which is longer than others. */
  private String processorOf(String rule) {
    String code = only(rule).fixDetails().snippet().orElseThrow().text();
    assertThat(code.lines()).allMatch(line -> line.length() <= 92);
    return code;
  }

  private Finding only(String rule) {
    List<Finding> all = project.defaultFindings();
    List<Finding> found = all.stream().filter(it -> it.rule().equals(rule)).toList();
    assertThat(found).as("%s among %s", rule, all.stream().map(Finding::rule).toList()).hasSize(1);
    return found.get(0);
  }
}

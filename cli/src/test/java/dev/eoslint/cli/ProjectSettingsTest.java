package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.REPLICAS;
import static dev.eoslint.cli.ScratchProject.relay;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProjectSettingsTest {

  private static final String SETTINGS = ".eoslint.yml";
  private static final String BILLING = "billing/src/main/java/Relay.java";

  private ScratchProject project;

  @BeforeEach
  void createTwoServices(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.write(BILLING, relay("billing-tx"));
  }

  @Test
  void innermostFolderDecidesTheInstances() throws IOException {
    project.write(SETTINGS, "instances:\n  .: 3\n  billing/: 1\n");

    assertThat(project.findings())
        .containsExactly(BILLING + " " + HARDCODED, RELAY + " " + REPLICAS);
    assertThat(project.run("--format=json").out())
        .contains("3 instances of application 'orders'", "\"" + SETTINGS + "\"");
  }

  @Test
  void instancesDoNotHideAManifestThatScalesUp() throws IOException {
    project.write(SETTINGS, "instances: 1");
    project.deploy(2);

    assertThat(project.findings("orders")).containsExactly(RELAY + " " + REPLICAS);
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "prod, 0", "dev, 1", "'dev, prod', 0", "'prod, dev', 1"})
  void onlyTheActiveProfilesAreCheckedAndTheLastWins(String profiles, int findings)
      throws IOException {
    project.write(
        "orders/src/main/resources/application-dev.yml", "spring.kafka.producer.acks: most");
    project.write(
        "orders/src/main/resources/application-prod.yml", "spring.kafka.producer.acks: all");
    project.write(SETTINGS, "activeProfiles: [" + profiles + "]");

    assertThat(project.findings("--select=invalid-guarantee-value")).hasSize(findings);
  }

  @ParameterizedTest
  @CsvSource({"payments, 1", "refunds, 0"})
  void listenerOnAnExternalTransactionalTopicMustReadCommitted(String topic, int findings)
      throws IOException {
    project.write(
        "ledger/src/main/resources/application.yml", "spring.kafka.consumer.group-id: ledger");
    project.write(
        "ledger/src/main/java/Ledger.java",
        """
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.kafka.annotation.KafkaListener;

        @SpringBootApplication
        class Ledger {
          @KafkaListener(topics = "payments")
          void book(String payment) {}
        }
        """);
    project.write(SETTINGS, "transactionalTopics: [" + topic + "]");

    assertThat(project.findings("--select=transactional-topic-read-uncommitted")).hasSize(findings);
  }

  @Test
  void lastMatchingOverrideWinsUnlessTheRuleIsIgnored() throws IOException {
    project.write(
        SETTINGS,
        """
        rules: {hardcoded-transactional-id: off}
        overrides:
          - paths: ["**/Relay.java"]
            rules: {hardcoded-transactional-id: error}
          - paths: [billing]
            rules: {hardcoded-transactional-id: off}
        """);

    assertThat(project.run().out()).hasLineCount(1).contains("orders-tx", ": error: ");
    assertThat(project.findings("--ignore", HARDCODED)).isEmpty();
    assertThat(project.findings("--select", REPLICAS)).isEmpty();
  }

  @Test
  void settingsThatMatchNothingAreReported() throws IOException {
    project.write(
        SETTINGS,
        "instances: {order: 2}\nactiveProfiles: [prd]\noverrides: [{paths: [old], rules: {}}]");

    assertThat(project.run().err())
        .contains(
            SETTINGS + ":1:13: note: This entry of 'instances' matches no",
            "mentions the profile 'prd'",
            "This override matches no file");
  }
}

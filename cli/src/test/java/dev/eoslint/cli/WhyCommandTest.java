package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WhyCommandTest {

  private static final String LISTENER = "src/main/java/Orders.java";
  private static final String SERVICE = "src/main/java/Invoices.java";

  private ScratchProject project;

  @BeforeEach
  void createAListenerWhoseServiceSwallowsAFailure(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "");
    project.write(
        LISTENER,
        """
        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;

        class Orders {
          @Autowired KafkaTemplate<String, String> kafka;
          @Autowired Invoices invoices;

          @KafkaListener(topics = "orders", groupId = "billing")
          void on(String order) {
            invoices.write(order);
            kafka.send("billed", order).join();
          }
        }
        """);
    project.write(
        SERVICE,
        """
        class Invoices {
          com.vendor.billing.Billing billing;

          void write(String order) {
            try {
              String receipt = billing.charge(order);
            } catch (RuntimeException failure) {
              failure.printStackTrace();
            }
          }

          void unused() {
            System.gc();
          }
        }
        """);
  }

  @Test
  void tellsThePipelineTheDefaultOfACallAndTheFindingOfAService() {
    Call.Outcome outcome = project.run("why", "--strict", SERVICE);

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.out())
        .startsWith("Pipeline Orders.on (listener at src/main/java/Orders.java:9:3)")
        .contains("line 6: call Billing.charge: work. Its code is not seen.")
        .contains("line 7: handler catch (RuntimeException): reported.")
        .contains("warning [failure-skipped-then-committed]");
  }

  @Test
  void givesTheReasonForASilenceAtOneLine() {
    assertThat(project.run("why", LISTENER + ":12").out())
        .contains("future KafkaTemplate.send: exempt. The code waits for the result.")
        .doesNotContain("catch");
  }

  @Test
  void saysFromWhereItLookedForCodeThatNothingReaches() {
    assertThat(project.run("why", SERVICE + ":13").out())
        .isEqualTo(
            """
            No pipeline reaches this code. It was looked for from:
              Orders.on (listener at src/main/java/Orders.java:9:3)
            """);
  }

  @Test
  void writesJson() throws IOException {
    JsonNode why =
        new ObjectMapper().readTree(project.run("why", "--format=json", SERVICE + ":8").out());

    assertThat(why.at("/line").asInt()).isEqualTo(8);
    assertThat(why.at("/pipelines/0/id").asText()).isEqualTo("Orders.on");
    assertThat(why.at("/pipelines/0/suspects/0/kind").asText()).isEqualTo("handler");
    assertThat(why.at("/pipelines/0/suspects/0/outcome").asText()).isEqualTo("reported");
    assertThat(why.at("/findings/0/rule").asText()).isEqualTo("failure-skipped-then-committed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          String rate = billing.findRate(order); | reading-method | findRate
          billing.chargeAsync(order); | async-method | chargeAsync
          metrics.seen(order); | instrumentation-type | com.vendor.OrderMetrics
          try { billing.charge(order); } catch (DeclinedException e) {} | refusal-exception | DeclinedException
          try { billing.audit(order); } catch (Exception e) {} | history-word | Billing.audit
          """)
  void namesTheGuessThatItUsedAtALine(String code, String id, String name) throws IOException {
    project.write(
        SERVICE,
        """
        class Invoices {
          com.vendor.Billing billing;
          com.vendor.OrderMetrics metrics;

          void write(String order) {
            %s
            billing.book(order);
          }
        }
        """
            .formatted(code));

    assertThat(project.run("why", SERVICE + ":6").out())
        .contains("line 6: guess %s fits '%s'.".formatted(id, name));
    assertThat(project.run("why", SERVICE + ":7").out()).doesNotContain("guess");
  }

  @Test
  void writesTheGuessesOnACallInATransactionAsJson() throws IOException {
    project.write(
        "src/main/resources/application.properties",
        "spring.kafka.producer.transaction-id-prefix=tx-${HOSTNAME}-");

    JsonNode guesses =
        new ObjectMapper()
            .readTree(project.run("why", "--format=json", SERVICE + ":6").out())
            .at("/pipelines/0/guesses");

    assertThat(guesses.findValuesAsText("id")).contains("adding-verb", "command-method");
    assertThat(guesses.at("/0/name").asText()).isEqualTo("charge");
    assertThat(guesses.at("/0/question").asText()).endsWith("?");
    assertThat(guesses.at("/0/location/startLine").asInt()).isEqualTo(6);
  }

  @Test
  void refusesWhatWasNotAnalyzed() throws IOException {
    project.write("NOTES.md", "# Orders");

    assertRefused("has no line 99", SERVICE + ":99");
    assertRefused("is not a file", "src");
    assertRefused("There is no file or folder", "Missing.java:3");
    assertRefused("is not analyzed", "NOTES.md");
  }

  private void assertRefused(String message, String place) {
    Call.Outcome outcome = project.run("why", place);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(message);
  }
}

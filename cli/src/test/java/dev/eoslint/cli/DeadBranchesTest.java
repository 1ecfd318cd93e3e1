package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DeadBranchesTest {

  private static final String LISTENER = "src/main/java/Orders.java";
  private static final String BILLING = "src/main/java/Billing.java";

  private ScratchProject project;

  @BeforeEach
  void createAServiceWithAnEffect(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "");
    project.write(
        "src/main/resources/application.properties", "app.mode=dry\napp.password=swordfish\n");
    project.write(
        BILLING,
        """
        class Billing {
          org.springframework.web.client.RestTemplate rest;

          String charge() {
            return rest.postForObject("https://billing.example/charges", "", String.class);
          }

          void chargeIf(boolean due) {
            if (due) charge();
          }
        }
        """);
  }

  private void listenWith(String body) throws IOException {
    project.write(
        LISTENER,
        """
        import org.springframework.beans.factory.annotation.*;
        import org.springframework.data.jpa.repository.JpaRepository;

        @org.springframework.stereotype.Component
        class Orders {
          static class Row {}
          interface Rows extends JpaRepository<Row, Long> {}
          static final boolean ON = false;
          private int rounds = 0;
          @Value("${app.mode}") String mode;
          @Value("${app.password}") String word;
          @Autowired org.springframework.kafka.core.KafkaTemplate<String, String> kafka;
          @Autowired Billing billing;
          @Autowired Rows rows;

          @org.springframework.kafka.annotation.KafkaListener(topics = "orders", groupId = "shop")
          void on(String order) {
            %s
          }

          void requireOn() {
            if (!ON) throw new IllegalStateException();
          }
        }
        """
            .formatted(body));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '`',
      textBlock =
          """
          if (ON) billing.charge();                                @ 'ON' is false
          if (!ON) {} else kafka.send("billed", order).join();     @ 'ON' is false
          if (!ON) return; rows.save(new Row());                   @ 'ON' is false
          requireOn(); billing.charge();                           @ 'ON' is false
          String receipt = ON ? billing.charge() : "";             @ 'ON' is false
          boolean paid = ON && billing.charge() != null;           @ 'ON' is false
          if (!ON || billing.charge() == null) System.gc();        @ 'ON' is false
          if (order.isEmpty() && ON) billing.charge();             @ 'ON' is false
          billing.charge(); if (ON) billing.charge();              @ 'ON' is false
          billing.chargeIf(false);                                 @ 'due' is false
          switch (mode) { case "live": billing.charge(); }         @ 'mode' is "dry"
          switch (mode) { case "dry": return; } billing.charge();  @ 'mode' is "dry"
          if (mode.equals("live")) billing.charge();               @ 'mode.equals("live")' is false ('mode' is "dry")
          while (rounds > 0) billing.charge();                     @ 'rounds > 0' is false ('rounds' is 0)
          """)
  void tellsTheValueThatDecided(String body, String reason) throws IOException {
    listenWith(body);

    assertThat(project.run("why", LISTENER).out())
        .containsOnlyOnce("dead code")
        .contains("never runs, because " + reason + ".");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (order.isEmpty()) billing.charge();",
        "if (ON) System.out.println(order);",
        "if (ON) rows.findAll();",
        "if (ON) return; billing.charge();",
        "billing.chargeIf(false); billing.chargeIf(true);",
        "do { billing.charge(); } while (ON);",
        "switch (mode) { case \"dry\": System.gc(); case \"live\": billing.charge(); }"
      })
  void claimsNothingOfCodeThatRunsOrDoesNoWork(String body) throws IOException {
    listenWith(body);

    assertThat(project.run("map", "--format", "json").out())
        .contains("at-least-once")
        .doesNotContain("never runs");
  }

  @Test
  void answersAtTheEffectWithTheOriginOfTheValue() throws IOException {
    listenWith("if (mode.equals(\"live\")) billing.charge();");

    JsonNode branch =
        new ObjectMapper()
            .readTree(project.run("why", "--format", "json", BILLING + ":5").out())
            .at("/pipelines/0/deadBranches/0");

    assertThat(branch.at("/location/path").asText()).isEqualTo(LISTENER);
    assertThat(branch.at("/origins/0/location/path").asText()).endsWith("application.properties");
    assertThat(branch.at("/work/0/name").asText()).isEqualTo("RestTemplate.postForObject");
  }

  @Test
  void isAnAssumptionInTheMap() throws IOException {
    listenWith("if (ON) billing.charge();");

    assertThat(project.run("map", "--format", "markdown").out())
        .containsSubsequence("## Assumptions", "never runs");
  }

  @Test
  void isNoAssumptionOfAVerdictThatGuaranteesNothing() throws IOException {
    listenWith("kafka.send(\"billed\", order); if (ON) billing.charge();");

    assertThat(project.run("map", "--format", "json").out()).doesNotContain("never runs");
  }

  @Test
  void quotesNoSecret() throws IOException {
    listenWith("if (word.equals(\"none\")) billing.charge();");

    assertThat(
            List.of(
                project.run("why", LISTENER).out(), project.run("map", "--format", "json").out()))
        .allSatisfy(out -> assertThat(out).contains("never runs").doesNotContain("swordfish"));
  }

  @Test
  void judgesEachPollLoopOfOneProgramOnItsOwn() throws IOException {
    project.write(
        LISTENER,
        """
        import java.time.Duration;
        import java.util.*;
        import org.apache.kafka.clients.consumer.*;

        class Orders {
          public static void main(String[] args) {
            new Thread(() -> paid(new Billing())).start();
            free(new Billing());
          }

          static void paid(Billing billing) {
            var consumer = new KafkaConsumer<String, String>(new Properties());
            while (true) for (var order : consumer.poll(Duration.ZERO)) billing.chargeIf(true);
          }

          static void free(Billing billing) {
            var consumer = new KafkaConsumer<String, String>(new Properties());
            while (true) for (var order : consumer.poll(Duration.ZERO)) billing.chargeIf(false);
          }
        }
        """);

    assertThat(project.run("why", BILLING).out())
        .containsOnlyOnce("dead code")
        .containsSubsequence("Orders.free", "dead code", "Orders.paid");
  }
}

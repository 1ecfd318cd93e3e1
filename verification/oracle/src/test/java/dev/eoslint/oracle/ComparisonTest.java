package dev.eoslint.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.oracle.program.Family;
import dev.eoslint.oracle.program.Program;
import dev.eoslint.oracle.program.Sink;
import dev.eoslint.oracle.runner.Observation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonTest {

  private static final String LISTENER =
      """
      import java.util.List;
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.KafkaTemplate;
      class Listener {
        private JdbcTemplate jdbc;
        private KafkaTemplate<String, String> kafka;
        @KafkaListener(topics = "payments", groupId = "billing", batch = "true")
        void on(List<String> batch) {
          try {
            for (String payment : batch) {
              if (payment.startsWith("charge")) {
                kafka.send("invoices", payment).join();
              } else {
                try {
                  jdbc.update("DELETE FROM orders WHERE id = ?", payment);
                } catch (RuntimeException e) {
                  jdbc.update("DELETE FROM orders WHERE id = ?", payment);
                }
              }
            }
          } catch (RuntimeException e) {
            HANDLER
          }
        }
      }
      """;

  @Test
  void warningCountsOnlyAtTheHarm() {
    Observation.Harm atHandler =
        new Observation.Harm(
            "receipts", Sink.Kind.TOPIC, true, "planted", List.of("Listener.java:22"), false);

    assertThat(disagreements("", new Observation(List.of(atHandler)))).isEmpty();
    assertThat(disagreements("", loss("receipts", Sink.Kind.TOPIC, false)))
        .containsExactly("ELSEWHERE");
  }

  @Test
  void failureThatEndsTheBatchLosesTheWorkOfOtherBranches() {
    assertThat(disagreements("", loss("orders", Sink.Kind.ROWS, false)))
        .doesNotContain("TOO-STRONG", "SINK-TOO-STRONG");
  }

  @Test
  void statedAssumptionOnlyExcusesLossPastTheRetries() {
    assertThat(disagreements("throw e;", loss("invoices", Sink.Kind.TOPIC, true)))
        .doesNotContain("TOO-STRONG", "SINK-TOO-STRONG");
    assertThat(disagreements("throw e;", loss("invoices", Sink.Kind.TOPIC, false)))
        .containsAnyOf("TOO-STRONG", "SINK-TOO-STRONG");
  }

  private static Observation loss(String sink, Sink.Kind kind, boolean pastRetries) {
    return new Observation(
        List.of(new Observation.Harm(sink, kind, true, "planted", List.of(), pastRetries)));
  }

  private static List<String> disagreements(String handler, Observation observation) {
    Map<String, String> files =
        Map.of(
            "src/main/java/Listener.java",
            LISTENER.replace("HANDLER", handler),
            Program.SETTINGS,
            "spring.kafka.bootstrap-servers: kafka:9092\n");
    Program program = new Program("fixed", Family.LISTENER, List.of(), List.of(), files);
    return Figures.of(List.of(program), List.of(observation)).comparisons().get(0).disagreements();
  }
}

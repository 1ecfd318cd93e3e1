package dev.eoslint.benchmarks.plant;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.javaparser.JavaParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanterTest {
  private static final String JAVA = "src/main/java/Relay.java";
  private static final String YAML = "src/main/resources/application.yml";
  private static final String LISTENER =
      "@SpringBootApplication class Relay { @KafkaListener void on(String order) {} }";

  @TempDir Path copy;

  @Test
  void plantsValidCodeAndKeepsLineNumbers() throws IOException {
    write(
        JAVA,
        """
        class Relay {
          void run(KafkaProducer<String, String> producer) {
            settings.put("transactional.id", "tx-"
                + host);
            settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
            settings.putAll(Map.of("isolation.level", "read_committed"));
            // producer.beginTransaction();
            if (ready) producer.beginTransaction(); else return;
            template.executeInTransaction(t -> t.send("out", ""));
          }
        }
        """);

    assertThat(plant())
        .containsExactlyInAnyOrder(
            "constant-id:3",
            "auto-commit-on:5",
            "isolation-removed:6",
            "post-after-begin:8",
            "post-in-callback:9");
    String planted = Files.readString(copy.resolve(JAVA));
    assertThat(planted).hasLineCount(11).doesNotContain("host", "false", "read_committed");
    assertThat(new JavaParser().parse(planted).getProblems()).isEmpty();
  }

  @Test
  void plantsInABootService() throws IOException {
    write(JAVA, LISTENER);
    write(
        YAML,
        """
        spring.kafka:
          consumer.isolation-level: read-committed
          producer:
            transaction-id-prefix: tx-${HOSTNAME}-
        """);

    assertThat(plant())
        .containsExactlyInAnyOrder(
            "post-in-listener:1", "isolation-removed:2", "constant-id:4", "auto-commit-added:2");
    assertThat(Files.readString(copy.resolve(YAML)))
        .hasLineCount(4)
        .doesNotContain("HOSTNAME", "isolation");
  }

  @Test
  void leavesAServiceAloneWhoseOnlyTransactionsAreInTests() throws IOException {
    write(JAVA, LISTENER);
    write(
        "src/test/resources/application.properties",
        "spring.kafka.producer.transaction-id-prefix=tx-");

    assertThat(plant()).isEmpty();
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(copy.resolve(file).getParent());
    Files.writeString(copy.resolve(file), text);
  }

  private List<String> plant() throws IOException {
    return new Planter("shop/relay", copy, false)
        .plant().stream().map(plant -> plant.kind().word() + ":" + plant.line()).toList();
  }
}

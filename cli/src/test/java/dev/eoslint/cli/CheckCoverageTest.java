package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.cli.Call.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckCoverageTest {

  private SampleFolder shop;

  @BeforeEach
  void createProject(@TempDir Path parent) throws IOException {
    shop = SampleFolder.create(parent);
  }

  @Test
  void kotlinProjectIsToldThatItWasNotChecked() throws IOException {
    useKotlin();

    Outcome outcome = check();

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.err())
        .contains("Relay.kt:1:1: gap: ", "[unsupported-language]")
        .doesNotContain("Nothing here uses Kafka", "No findings.");
  }

  @Test
  void uncompiledKotlinMakesTheRunIncompleteOnRequest() throws IOException {
    useKotlin();

    Outcome outcome = check("--require-compiled", "--quiet", "--fail-on=never");

    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.err()).contains("Relay.kt:1:1: incomplete: ", "'mvn compile'");
    assertThat(check("--require-compiled", "--format=github").out())
        .containsPattern("::error file=Relay.kt.*mvn compile");
  }

  @Test
  void kotlinWithoutKafkaImportsNeedsClassesOnlyInAModuleThatDependsOnKafka() throws IOException {
    shop.write("billing/src/main/kotlin/Billing.kt", "class Billing");
    shop.write("billing/build.gradle", "");
    assertThat(check("--require-compiled").exitCode()).isZero();

    shop.write(
        "billing/build.gradle",
        "dependencies {\n  implementation 'io.quarkus:quarkus-messaging-kafka'\n}");
    assertThat(check("--require-compiled").exitCode()).isEqualTo(3);
  }

  @Test
  void requiresNoClassesOfCodeThatIsNeverRead() throws IOException {
    String kafka = "import org.apache.kafka.clients.producer.KafkaProducer";
    shop.write("Stream.scala", kafka);
    shop.write("build.gradle.kts", kafka);
    shop.write("src/test/kotlin/RelayTest.kt", kafka);
    shop.write("legacy/Old.kt", kafka);

    assertThat(check("--require-compiled", "--include-tests", "--exclude=legacy/**").exitCode())
        .isZero();
  }

  @Test
  void listsGapsInEveryFormat() throws IOException {
    useKotlin();

    assertThat(check("--show-gaps").err())
        .startsWith("Relay.kt:1:1: gap: Kotlin is not checked without its compiled classes");
    assertThat(check("--format=json").out())
        .contains("\"kind\": \"unsupported-language\"", "\"usesKafka\": true");
    assertThat(check("--format=sarif").out())
        .contains("coverage-gap/unsupported-language", "\"executionSuccessful\": true");
  }

  @Test
  void gapsFailTheRunOnRequest() throws IOException {
    assertThat(check("--fail-on-gaps").exitCode()).isZero();
    useKotlin();
    assertThat(check("--fail-on-gaps").exitCode()).isOne();
    shop.write(".eoslint.yml", "failOnGaps: true");
    assertThat(check().exitCode()).isOne();
  }

  @Test
  void malformedApplicationFileIsAGapAndMakesTheRunIncomplete() throws IOException {
    shop.write("src/main/resources/application.yml", "services:\nkafka: \"the \"old\" barn\"\n");

    Outcome outcome = check();

    assertThat(outcome.err()).contains(": incomplete: ", "Part of the project was not checked.");
    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(check("--show-gaps").err()).containsOnlyOnce("[unreadable-file]");
  }

  @Test
  void terminalSaysOnceThatAFileWasNotChecked() throws IOException {
    shop.write("src/main/resources/application.yml", "services:\nkafka: \"the \"old\" barn\"\n");

    assertThat(check("--layout=terminal", "--show-gaps").err())
        .containsOnlyOnce(": not checked: ")
        .contains("[unreadable-file]")
        .doesNotContain("gap", "incomplete", "Not checked: ");
  }

  @Test
  void countsClientsAndThoseWithUnknownSettings() throws IOException {
    shop.write(
        "Relay.java",
        """
        import java.util.Map;
        import org.apache.kafka.clients.producer.KafkaProducer;
        class Relay {
          public static void main(String[] args) {
            new KafkaProducer<>(Map.of("bootstrap.servers", System.getenv("BROKERS"))).close();
            new KafkaProducer<>(com.acme.Vault.load()).close();
          }
        }
        """);

    assertThat(check().err())
        .contains("Checked 2 producers; the settings of 1 client are not fully known.");
  }

  @Test
  void aFolderOfClassesMustExist() throws IOException {
    useKotlin();

    assertThat(check("--classes", "built").err())
        .contains("There is no folder 'built', which --classes names.");
    shop.write("built/notes.txt", "");
    assertThat(check("--classes", "built").err())
        .contains("Kotlin is not checked without its compiled classes");
  }

  private void useKotlin() throws IOException {
    Files.delete(shop.file("Relay.java"));
    shop.write("Relay.kt", "import org.apache.kafka.clients.producer.KafkaProducer");
  }

  private Outcome check(String... arguments) {
    return Call.in(shop.path()).with(SampleRule.silent()).run(arguments);
  }
}

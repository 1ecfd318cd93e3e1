package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The items of the main checks from the sources to the console, with and without the option. */
final class FailOnUncheckedTest {
  private static final String OPTION = "--fail-on-unchecked";
  private static final String OFF = "--no-fail-on-unchecked";
  private static final String FILE = "src/main/resources/application.properties";
  private static final String ID = "spring.kafka.producer.transaction-id-prefix=${TX}\n";
  private static final String FINDING = FILE + " not-checked";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "");
    project.write(FILE, ID);
    project.write(
        "src/main/java/Invoices.java",
        """
        import org.springframework.kafka.core.KafkaTemplate;

        @org.springframework.stereotype.Component
        class Invoices {
          @org.springframework.beans.factory.annotation.Autowired KafkaTemplate<String, String> template;

          public void publish(String invoice) {
            template.executeInTransaction(kafka -> kafka.send("invoices", invoice));
          }
        }
        """);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--strict",
        "--select=not-checked",
        "--select=coverage",
        "--select=main-checks",
        "--min-severity=warning",
        "--min-severity=error",
        "--fail-on=error"
      })
  void itemIsAlwaysNamedAndFailsOnlyWithTheOption(String other) {
    Call.Outcome without = project.run(other, OFF);
    assertThat(without.exitCode()).isZero();
    assertThat(without.out()).isEmpty();
    assertThat(without.err())
        .contains("properties:1:1: not checked: ", "transactional-id 1 not checked")
        .doesNotContain(": gap: ", "No findings.");

    Call.Outcome with = project.run(other, OPTION);
    assertThat(with.exitCode()).isOne();
    assertThat(with.out()).hasLineCount(1).contains("[not-checked]");
    assertThat(with.err()).doesNotContain(": gap: ", ": not checked: ");
  }

  @ParameterizedTest
  @CsvSource({"github, '::[a-z]+ file=', 0", "junit, 'file=\"', 1", "markdown, '\\* at `', 1"})
  void placeHasOneEntryAndNoneOnceItIsAccepted(String format, String lead, int whilePassing) {
    Pattern entry = Pattern.compile(lead + FILE);
    String asked = "--format=" + format;

    assertThat(entry.matcher(project.run(asked).out()).results()).hasSize(whilePassing);
    assertThat(entry.matcher(project.run(asked, OPTION).out()).results()).hasSize(1);
    project.run("baseline", OPTION);
    assertThat(project.run(asked, OPTION).out()).doesNotContainPattern(entry);
    assertThat(project.run(asked).out()).doesNotContainPattern(entry);
  }

  @Test
  void lastMentionOfTheOptionWins() {
    assertThat(project.run(OPTION, OFF).exitCode()).isZero();
    assertThat(project.run(OFF, OPTION).exitCode()).isOne();
  }

  @Test
  void settingsFileHasTheOption() throws IOException {
    project.write(".eoslint.yml", "failOnUnchecked: true");
    assertThat(project.findings()).containsExactly(FINDING);
  }

  @Test
  void resultWithoutTheOptionIsNotReusedWithIt(@TempDir Path outside) throws IOException {
    Path jar = Files.writeString(outside.resolve("eoslint.jar"), "program");
    Path cache = outside.resolve("cache");
    cached(cache, jar).run();
    assertThat(cached(cache, jar).run().err()).contains("is reused", "1 not checked");
    assertThat(cached(cache, jar).run(OPTION).exitCode()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"not-checked", "transactional-id-reused-across-files", "main-checks"})
  void suppressionAcceptsTheItemAndIsUsed(String rule) throws IOException {
    project.write(FILE, "# eoslint:ignore[" + rule + "] TX is the pod\n" + ID);
    assertThat(project.findings()).isEmpty();
    assertThat(project.findings(OPTION)).isEmpty();
    assertThat(project.run(OFF).err())
        .contains("transactional-id 1 accepted")
        .doesNotContain("suppressed", ": gap: ");
    assertThat(project.run(OPTION).err()).contains("transactional-id 1 accepted", "1 suppressed");
    assertThat(project.run("why", FILE + ":2").out()).contains("It is suppressed: TX is the pod.");
  }

  @ParameterizedTest
  @CsvSource({
    "[not-checked], suppression-without-reason",
    "[pipeline-reads-uncommitted] reviewed, unused-suppression"
  })
  void suppressionNeedsAReasonAndTheRightCheck(String comment, String complaint)
      throws IOException {
    project.write(FILE, "# eoslint:ignore" + comment + "\n" + ID);
    assertThat(project.findings(OPTION)).containsExactly(FILE + " " + complaint, FINDING);
  }

  @Test
  void suppressionHidesNoMistake() throws IOException {
    project.write(
        FILE, "# eoslint:ignore[not-checked] TX is the pod\n" + ID.replace("${TX}", "tx-"));
    assertThat(project.findings(OPTION))
        .containsExactly(FILE + " unused-suppression", FILE + " " + ScratchProject.HARDCODED);
  }

  @Test
  void entryOfASettledItemFailsNoRunAndIsPruned() throws IOException {
    project.run("baseline", OPTION);
    project.replace(FILE, "${TX}", "${HOSTNAME}-");

    Call.Outcome settled = project.run(OPTION, "--fail-on-stale-baseline", "--verbose");
    assertThat(settled.exitCode()).isZero();
    assertThat(settled.err()).contains("Stale baseline entry");

    project.run("baseline", "--prune", OPTION);
    assertThat(project.run(OPTION, "--verbose").err()).doesNotContain("Stale baseline entry");
  }

  @Test
  void suppressionOfASettledImportFailsNoRun() throws IOException {
    project.replace(FILE, "${TX}", "${HOSTNAME}-");
    project.replace(
        "src/main/java/Invoices.java",
        "import ",
        "// eoslint:ignore[not-checked] reviewed\nimport ");

    assertThat(project.run(OPTION).exitCode()).isZero();
  }

  @Test
  void baselineAcceptsTheItemButNoLaterMistake() throws IOException {
    project.run("baseline", OPTION);
    project.run("baseline");
    project.run("baseline", OPTION, "--select=auto-commit");
    assertThat(project.findings(OPTION)).isEmpty();
    assertThat(project.run(OPTION).err())
        .contains("transactional-id 1 accepted", "1 in the baseline");
    assertThat(project.run(OFF).err())
        .contains("transactional-id 1 accepted")
        .doesNotContain("baseline");

    project.replace(FILE, "${TX}", "tx-");
    assertThat(project.findings(OPTION)).containsExactly(FILE + " " + ScratchProject.HARDCODED);
    assertThat(project.run(OPTION).err()).contains("transactional-id 1 failed", "Stale");
  }

  @Test
  void onlyANewItemFailsAChange() throws IOException, InterruptedException {
    project.write(FILE, ID.replace("${TX}", "tx-"));
    project.git("init", "-q");
    project.commit();
    assertThat(project.run("--changed-since=HEAD").err()).contains("transactional-id 1 accepted");

    project.write(FILE, ID);
    assertThat(project.findings(OPTION, "--changed-since=HEAD")).containsExactly(FINDING);

    project.commit();
    Call.Outcome old = project.run(OPTION, "--changed-since=HEAD", "--format=json");
    assertThat(old.exitCode()).isZero();
    assertThat(old.out()).contains("It is from before this change.");
  }

  @Test
  void failedItemIsAcceptedWithItsFinding() throws IOException {
    project.write(
        FILE,
        "# eoslint:ignore[hardcoded-transactional-id] see https://me:hunter2@wiki/tx\n"
            + ID.replace("${TX}", "tx-"));
    assertThat(project.run("--format=json", "--min-severity=error").out())
        .contains("\"outcome\": \"accepted\"", "It is suppressed: see")
        .doesNotContain("hunter2");
  }

  @Test
  void pathWithoutTransactionsIsToldSo() throws IOException {
    project.write("audit/pom.xml", "<project><artifactId>audit</artifactId></project>");
    project.write(
        "audit/src/main/java/Audit.java",
        """
        class Audit {
          @org.springframework.kafka.annotation.KafkaListener(topics = "logins")
          void on(String login) {}
        }
        """);
    Call.Outcome outcome = project.run(OPTION, "audit");
    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.err()).contains("found no Kafka transactions");

    project.write(
        "audit/src/main/resources/application.properties", "spring.config.import=configserver:");
    assertThat(project.run(OPTION, "audit").err())
        .contains("may turn Kafka transactions on")
        .doesNotContain("found no Kafka transactions");
  }

  private Call cached(Path cache, Path jar) {
    return Call.in(project.root()).with(ScratchProject::linter).caching(cache, jar);
  }
}

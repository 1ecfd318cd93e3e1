package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.cli.Call.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class CheckOutputTest {

  private static final Site SITE = new Site("Relay.java", 2, 3, 2, 9);

  private SampleFolder shop;

  @BeforeEach
  void createProject(@TempDir Path parent) throws IOException {
    shop = SampleFolder.create(parent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=text", "--color=always", "--format=json", "--format=sarif"})
  void carriesWhyAndFix(String format) {
    Problem problem =
        Problem.at(SITE, "It is wrong.").withWhy("Records are lost.").withFix("Set acks=all");

    assertThat(output(problem, format))
        .containsSubsequence("It is wrong.", "Records are lost.", "Set acks=all");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=text", "--color=always", "--format=json", "--format=sarif"})
  void showsNoSecret(String format) throws IOException {
    shop.write("Relay.java", "class Relay { // hunter2\n  String a = \"hunter2\";\n}\n");
    shop.write("application.yml", "kafka.password: *hunter2\n---\nkafka.password: !hunter2!x");
    shop.write(
        "Broken.java",
        "import org.apache.kafka.clients.producer.KafkaProducer;\n"
            + "class Broken { KafkaProducer p = login(\"a\" \"hunter2\"); }");

    assertThat(output(Problem.at(SITE, "'https://a:hunter2@b' is wrong."), format))
        .contains("Relay.java", "application.yml", "Broken.java")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=text", "--color=always", "--format=json", "--format=sarif"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "A file name cannot contain a colon.")
  void givesNoCommandToTerminalOrCiServer(String format) {
    Problem problem =
        Problem.at(
            Site.startOf("::error::x/A.java"),
            " ::error::y ##[error] ##vso[a] \u009B \u202E \u200F");

    assertThat(output(problem, format))
        .contains("x/A.java")
        .doesNotContain("##[", "##vso[", "\u009B", "\u202E", "\u200F")
        .doesNotContainPattern("(?m)^\\s*::");
  }

  @ParameterizedTest
  @CsvSource({
    "https://wiki.example/lint, https://wiki.example/lint/sample-rule",
    "https://wiki.example/{rule}.md, https://wiki.example/sample-rule.md"
  })
  void linksToRulePagesOnlyWithDocsUrl(String setting, String link) throws IOException {
    Problem problem = Problem.at(SITE, "It is wrong.");
    assertThat(output(problem, "--format=sarif")).doesNotContain("helpUri", "informationUri");

    shop.write(".eoslint.yml", "docsUrl: " + setting);

    assertThat(output(problem, "--format=sarif")).contains("\"helpUri\": \"" + link + "\"");
    assertThat(output(problem, "--format=json")).contains("\"docs\": \"" + link + "\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"wiki", "javascript:a()", "https://a:hunter2@wiki.example"})
  void rejectsAnUnusableDocsUrl(String setting) throws IOException {
    shop.write(".eoslint.yml", "docsUrl: " + setting);

    Outcome outcome = Call.in(shop.path()).run();

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(":1:10: 'docsUrl' takes").doesNotContain("hunter2");
  }

  private String output(Problem problem, String format) {
    Outcome outcome = Call.in(shop.path()).with(new SampleRule(() -> List.of(problem))).run(format);
    return outcome.out() + outcome.err();
  }
}

package dev.eoslint.analyzer.fixer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FixerTest {

  private static final String START =
      "key.serializer=a.B\nvalue.serializer=a.B\nbootstrap.servers=kafka:9092\n";

  @TempDir private Path root;

  /**
   * Reports {@code acks} unless it is {@code all}. Its fix takes the value from {@code client.id}.
   */
  @RuleInfo(
      name = "weak",
      title = "Weak",
      since = "1",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = {})
  private static final class Weak implements Rule {
    @Override
    public List<Problem> judge(KafkaApplication application) {
      return application.producers().stream()
          .filter(producer -> !value(producer, "acks").equals("all"))
          .map(producer ->
              Problem.at(producer.creation(), "Weak.")
                  .withIntent(
                      FixIntent.set(
                          producer,
                          producer.configs().get(0),
                          "acks",
                          value(producer, "client.id"))))
          .toList();
    }
  }

  /** Reports {@code acks=all} beside {@code retries=0}. */
  @RuleInfo(
      name = "other",
      title = "Other",
      since = "1",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = {})
  private static final class Other implements Rule {
    @Override
    public List<Problem> judge(KafkaApplication application) {
      return application.producers().stream()
          .filter(producer ->
              value(producer, "acks").equals("all") && value(producer, "retries").equals("0"))
          .map(producer -> Problem.at(producer.creation(), "Other."))
          .toList();
    }
  }

  /** Asks for a fix without a value. */
  @RuleInfo(
      name = "faulty",
      title = "Faulty",
      since = "1",
      severity = Severity.WARNING,
      confidence = Confidence.HIGH,
      tags = {})
  private static final class Faulty implements Rule {
    @Override
    public List<Problem> judge(KafkaApplication application) {
      Producer producer = application.producers().get(0);
      return List.of(
          Problem.at(producer.creation(), "Faulty.")
              .withIntent(FixIntent.set(producer, producer.configs().get(0), "acks", null)));
    }
  }

  @Test
  void rejectsOnlyTheFixesThatFailTheirVerification() throws Exception {
    Path first = write("a", "acks=1\nclient.id=all\n");
    Path useless = write("b", "acks=1\nclient.id=0\n");
    Path harmful = write("c", "acks=1\nclient.id=all\nretries=0\n");
    Path last = write("d", "acks=1\nclient.id=all\n");

    FixOutcome outcome = fixer().fix(Progress.NONE);

    assertThat(outcome.skipped())
        .extracting(FixOutcome.Skipped::reason)
        .containsExactly("it would not remove the finding", "it would lead to a finding of other");
    assertThat(List.of(first, last))
        .allSatisfy(file -> assertThat(file).content().contains("acks=all"));
    assertThat(List.of(useless, harmful))
        .allSatisfy(file -> assertThat(file).content().contains("acks=1"));
  }

  @Test
  void reportsAFaultWhileAFixIsBuilt() throws Exception {
    write("a", "acks=1\nclient.id=all\n");
    RuleSet rules =
        new RuleSet(
            List.of(new Faulty()),
            List.of(RuleDescription.of(Faulty.class, "/")),
            Set.of("faulty"));

    LintResult result =
        new Fixer(
                new Linter(rules),
                new LintRequest(root, List.of(root), LintSettings.defaults()),
                new Fixer.Options(false, true, file -> true))
            .preview(Progress.NONE)
            .remaining();

    assertThat(result.findings()).hasSize(1);
    assertThat(result.incomplete()).isFalse();
    assertThat(result.notices())
        .singleElement()
        .matches(Notice::isFault)
        .extracting(Notice::message)
        .asString()
        .startsWith("The fix for faulty could not be built: java.lang.NullPointerException");
  }

  @Test
  void leavesAFileThatChangedAfterItWasRead() throws Exception {
    Path edited = write("a", "acks=1\nclient.id=all\n");
    Path other = write("b", "acks=1\nclient.id=all\n");
    FixRun run = fixer().plan(Progress.NONE);
    write("a", "acks=0\nclient.id=all\n");

    FixOutcome outcome = run.write();

    assertThat(outcome.failures())
        .isEqualTo(Map.of("a/producer.properties", "it changed after it was read"));
    assertThat(edited).content().isEqualTo(START + "acks=0\nclient.id=all\n");
    assertThat(other).content().contains("acks=all");
    assertThat(outcome.fixed()).hasSize(1);
    assertThat(outcome.remaining().findings()).hasSize(1);
  }

  private Path write(String folder, String settings) throws IOException {
    return Files.writeString(
        Files.createDirectories(root.resolve(folder)).resolve("producer.properties"),
        START + settings);
  }

  private Fixer fixer() {
    RuleSet rules =
        new RuleSet(
            List.of(new Weak(), new Other()),
            List.of(RuleDescription.of(Weak.class, "/"), RuleDescription.of(Other.class, "/")),
            Set.of("weak", "other"));
    return new Fixer(
        new Linter(rules),
        new LintRequest(root, List.of(root), LintSettings.defaults()),
        new Fixer.Options(false, true, file -> true));
  }

  private static String value(Producer producer, String key) {
    return producer
        .configs()
        .get(0)
        .lastSetting(key)
        .flatMap(setting -> setting.value().text())
        .orElse("");
  }
}

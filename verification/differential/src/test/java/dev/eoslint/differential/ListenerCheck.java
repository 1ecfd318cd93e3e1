package dev.eoslint.differential;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.rules.BuiltInRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lints a program as a transactional Spring listener in which one marker is a POST without a key.
 */
final class ListenerCheck {
  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());
  private static final String POST =
      "new org.springframework.web.client.RestTemplate().postForObject(\"http://pay/charges\", \"1\", String.class)";
  private static final String LISTENER =
      """
      org.springframework.kafka.core.KafkaTemplate<String, String> kafka;
      @org.springframework.kafka.annotation.KafkaListener(topics = "in")
      public void on(String message) {
      kafka.send("out", message);
      """;
  private static final String SETTINGS =
      """
      spring.kafka.consumer.group-id=sample
      spring.kafka.consumer.isolation-level=read_committed
      spring.kafka.producer.transaction-id-prefix=${HOSTNAME}-
      """;

  private ListenerCheck() {}

  /** Returns whether a finding, its counterexample or a gap names the line of the POST. */
  static boolean reports(Derivation program, int marker, Path scratch) throws Exception {
    String source =
        program
            .source("sample")
            .replace("mark(" + marker + ")", POST)
            .replaceAll("\\b(mark|see)\\(", "Objects.hash(")
            .replaceAll("\\binput\\((\\d)\\)", "Boolean.getBoolean(\"input$1\")")
            .replace("public class", "@org.springframework.stereotype.Component public class")
            .replace(
                "public void on(String message) {",
                "@org.springframework.beans.factory.annotation.Autowired " + LISTENER);
    Files.writeString(
        Files.createDirectories(scratch.resolve("src/main/java/sample")).resolve("Main.java"),
        source);
    Files.writeString(
        Files.createDirectories(scratch.resolve("src/main/resources"))
            .resolve("application.properties"),
        SETTINGS);
    long line = source.substring(0, source.indexOf(POST) + 1).lines().count();
    ProjectFolders folders = ProjectFolders.of(List.of(scratch));
    LintResult result =
        LINTER.lint(
            folders.request(List.of(scratch), folders.settings(LINTER.catalogue()), List.of()));
    return !result.incomplete()
        && Stream.concat(
                result.findings().stream()
                    .flatMap(finding -> finding.unfolded().stream())
                    .flatMap(finding ->
                        Stream.concat(
                            Stream.of(finding.site()),
                            finding.counterexample().steps().stream().map(step -> step.site()))),
                result.coverage().gaps().stream().map(CoverageGap::site))
            .anyMatch(site -> site.startLine() == line);
  }
}

package dev.eoslint.kotlinproofs;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Maven project in a folder. */
record Service(Path root) {
  static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  static final String PROPERTIES = "src/main/resources/application.properties";

  private static final String POM =
      """
      <project>
        <artifactId>orders</artifactId>
        <dependencies>
          <dependency>
            <groupId>%s</groupId>
            <artifactId>%s</artifactId>
            <version>%s</version>
          </dependency>
        </dependencies>
      </project>
      """;

  static Service withSpring(Path root, String properties) throws IOException {
    Service service = new Service(root);
    service.write("pom.xml", POM.formatted("org.springframework.kafka", "spring-kafka", "3.3.10"));
    service.write(PROPERTIES, "spring.kafka.bootstrap-servers=kafka:9092\n" + properties);
    return service;
  }

  static Service withClients(Path root) throws IOException {
    Service service = new Service(root);
    service.write("pom.xml", POM.formatted("org.apache.kafka", "kafka-clients", "3.9.1"));
    return service;
  }

  void write(String file, String content) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), content);
  }

  Path classes() {
    return root.resolve("target/classes");
  }

  void compile() {
    Compiler.CURRENT.compile(root.resolve("src/main/kotlin"), classes());
  }

  LintRequest request() {
    return request(
        LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(false)).withStrict(true));
  }

  LintRequest request(LintSettings settings) {
    return new LintRequest(root, List.of(root), settings);
  }

  LintResult lint() {
    return LINTER.lint(request());
  }

  /** Returns the line and rule of each warning and error. */
  static List<String> findingsOf(LintResult result) {
    return result.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .map(Service::describe)
        .toList();
  }

  private static String describe(Finding finding) {
    return finding.site().startLine() + " " + finding.rule();
  }
}

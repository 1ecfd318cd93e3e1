package dev.eoslint.kotlinproofs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.model.CoverageGap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What users do with a Kotlin service between builds. */
final class WorkflowTest {
  private static final String FILE = "src/main/kotlin/Orders.kt";
  private static final String ORDERS =
      """
      package shop

      import org.springframework.kafka.annotation.KafkaListener
      import org.springframework.kafka.core.KafkaTemplate
      import org.springframework.stereotype.Component

      @Component
      class Orders(private val kafka: KafkaTemplate<String, String>) {
          @KafkaListener(topics = ["orders"])
          fun bill(order: String) {
              kafka.send("invoices", order)
          }

          @KafkaListener(topics = ["payments"])
          fun ship(payment: String) {
              kafka.send("parcels", payment).get()
          }
      }
      """;

  @TempDir private Path folder;
  private Service service;

  @BeforeEach
  void writeService() throws IOException {
    service = Service.withSpring(folder.resolve("orders"), "");
    service.write(FILE, ORDERS);
  }

  @Test
  void missingClassesAreAGapThatSaysWhatToRun() {
    LintResult result = service.lint();

    assertThat(result.findings()).isEmpty();
    assertThat(result.coverage().gaps())
        .singleElement()
        .extracting(CoverageGap::remedy)
        .asString()
        .contains("mvn compile", "--classes");
  }

  @Test
  void classesThatAreOlderThanTheirSourceAreNotRead() throws IOException {
    service.compile();
    service.write(FILE, ORDERS.replace("order)\n", "order).get()\n"));

    LintResult result = service.lint();

    assertThat(result.findings()).isEmpty();
    assertThat(result.coverage().gaps())
        .singleElement()
        .extracting(CoverageGap::reason)
        .asString()
        .contains("changed since the last build");
    assertThat(result.coverage().gaps()).allMatch(CoverageGap::uncompiled);
  }

  @Test
  void classesCanBeInAnotherFolder() {
    Path classes = folder.resolve("elsewhere");
    Compiler.CURRENT.compile(service.root().resolve(FILE), classes);

    LintResult result =
        Service.LINTER.lint(
            service.request(
                LintSettings.defaults()
                    .withStrict(true)
                    .withLibraries(LibrarySettings.DEFAULT.withClasses(List.of(classes)))));

    assertThat(Service.findingsOf(result)).containsExactly("11 unchecked-send");
  }

  @Test
  void aDamagedClassIsAGapAndFailsNoRun() throws IOException {
    service.compile();
    Files.write(service.classes().resolve("shop/Orders.class"), new byte[] {1, 2, 3});

    LintResult result = service.lint();

    assertThat(result.incomplete()).isFalse();
    assertThat(result.coverage().gaps())
        .extracting(CoverageGap::kind)
        .containsExactly(CoverageGap.Kind.UNSUPPORTED_LANGUAGE);
  }

  @Test
  void anEditorShowsFindingsUntilAnEditAndAgainAfterTheBuild() throws IOException {
    service.compile();
    LintSession session = Service.LINTER.openSession();
    Path file = service.root().resolve(FILE);
    String edited = "\n" + ORDERS;

    assertThat(
            Service.findingsOf(
                session.lint(service.request().withBuffers(Map.of(file, ORDERS)), () -> false)))
        .containsExactly("11 unchecked-send");
    assertThat(
            session
                .lint(service.request().withBuffers(Map.of(file, edited)), () -> false)
                .findings())
        .isEmpty();
    service.write(FILE, edited);
    service.compile();
    session.fileChanged(file);
    assertThat(Service.findingsOf(session.lint(service.request(), () -> false)))
        .containsExactly("12 unchecked-send");
  }

  @Test
  void aBaselineOutlastsMovedLinesAndARunWithoutClasses() throws IOException, CheckException {
    service.compile();
    var request = service.request();
    Checker checker =
        new Checker(
            Service.LINTER,
            request.withSettings(
                request.settings().withGate(gate -> gate.withFailOn(FailingLevel.INFO))));
    assertThat(checker.acceptFindings().added()).isOne();

    service.write(FILE, ORDERS.replace("@Component", "// Bills and ships.\n@Component"));
    assertThat(checker.pruneBaseline().entries()).isOne();
    service.compile();
    LintResult result = checker.run(Comparison.BASELINE);

    assertThat(result.findings()).isEmpty();
    assertThat(result.known().all()).hasSize(1);
  }

  @Test
  void onlyTheFindingOfAChangedFunctionIsNewSinceARevision()
      throws IOException, InterruptedException, CheckException {
    service.write(".gitignore", "target\n");
    git("init", "--quiet");
    git("add", ".");
    git(
        "-c",
        "user.name=Test",
        "-c",
        "user.email=test@example.com",
        "-c",
        "commit.gpgsign=false",
        "commit",
        "--quiet",
        "--message=Start");
    service.write(
        FILE,
        "\n"
            + ORDERS.replace(
                "kafka.send(\"parcels\", payment).get()",
                "runCatching { kafka.send(\"parcels\", payment).get() }"));
    service.compile();

    LintResult result =
        new Checker(Service.LINTER, service.request())
            .run(new Comparison(false, Optional.of("HEAD")));

    assertThat(Service.findingsOf(result)).containsExactly("17 failure-skipped-then-committed");
    assertThat(result.known().all())
        .extracting(finding -> finding.site().startLine())
        .containsExactly(12);
  }

  @Test
  void fixesEditConfigurationAndNoKotlin() throws IOException {
    service.write(
        Service.PROPERTIES, "spring.kafka.consumer.properties.isolation.level=read-committed\n");
    service.write(
        "src/main/kotlin/Audit.kt",
        """
        fun audit() = org.apache.kafka.clients.consumer.KafkaConsumer<String, String>(
            mapOf<String, Any>("isolation.level" to "read-committed"),
        )
        """);
    service.compile();

    LintResult result = service.lint();

    assertThat(
            result.findings().stream()
                .filter(finding -> finding.rule().equals("invalid-guarantee-value")))
        .extracting(finding -> finding.site().file() + " " + result.fixes().of(finding).isPresent())
        .containsExactly("src/main/kotlin/Audit.kt false", Service.PROPERTIES + " true");
  }

  @Test
  void nullChecksInAStarterAreNoGaps() throws IOException {
    Service starter = new Service(folder.resolve("starter"));
    starter.write(
        "Events.kt",
        """
        package shop.events

        class Events(private val kafka: org.springframework.kafka.core.KafkaTemplate<String, String>) {
            fun publish(topic: String, event: String): Int = kafka.send(topic, event).get().recordMetadata.partition()
        }
        """);
    Path jar = folder.resolve("events-1.0.jar");
    Compiler.CURRENT.compile(starter.root(), jar);
    Files.delete(service.root().resolve(FILE));
    service.write(
        "src/main/java/shop/Orders.java",
        """
        package shop;

        @org.springframework.stereotype.Component
        class Orders {
          private final shop.events.Events events;

          Orders(org.springframework.kafka.core.KafkaTemplate<String, String> kafka) {
            events = new shop.events.Events(kafka);
          }

          @org.springframework.kafka.annotation.KafkaListener(topics = "orders")
          void bill(String order) {
            events.publish("invoices", order);
          }
        }
        """);

    LintResult result =
        Service.LINTER.lint(
            service.request(
                LintSettings.defaults()
                    .withLibraries(LibrarySettings.DEFAULT.withClassPath(List.of(jar)))));

    assertThat(result.coverage().gaps()).isEmpty();
    assertThat(result.guarantees().map().pipelines())
        .singleElement()
        .extracting(
            pipeline -> pipeline.outputs().size() + " " + pipeline.verdict().guarantee().label())
        .isEqualTo("1 at-least-once");
  }

  private void git(String... arguments) throws IOException, InterruptedException {
    Process git =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(service.root().toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
  }
}

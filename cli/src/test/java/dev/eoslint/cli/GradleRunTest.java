package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The side of the Gradle plugin that needs no Gradle; {@code .ci/run gradle} tries the other. */
final class GradleRunTest {
  private static final String PASSING = "failOn=never";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private ScratchProject project;
  private Path outside;
  private Path module;

  @BeforeEach
  void createBuild(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    outside = folder.toRealPath();
    module = project.root().resolve("orders");
    project.write("orders/build.gradle", "plugins { id 'java' }\n");
    jar("client.jar", "first.txt");
    describe();
  }

  @Test
  void failsOnFindingsAndWritesTheReports() throws IOException {
    assertThat(run("check", "formats=gitlab").orElseThrow())
        .startsWith("eoslint found 1 warning")
        .contains("gradle eoslintWhy --at=src/")
        .endsWith("// eoslint:ignore[" + ScratchProject.HARDCODED + "] REASON");
    assertThat(printed()).contains("warning [" + ScratchProject.HARDCODED + "]");
    assertThat(outside.resolve("eoslint.sarif")).content().contains(ScratchProject.HARDCODED);
    assertThat(outside.resolve("reports/eoslint-gitlab.json")).isRegularFile();
    assertThat(run("up-to-date", "formats=gitlab")).isPresent();
  }

  @Test
  void writesTheInboxClass() throws IOException {
    project.write("orders/src/main/java/shop/Points.java", InboxCommandTest.LISTENER);

    assertThat(run("add-inbox", "migration=db/V2.sql")).isEmpty();
    assertThat(printed())
        .contains("Wrote src/main/java/shop/KafkaInbox.java", "CREATE TABLE kafka_inbox");
    assertThat(module.resolve("db/V2.sql")).content().contains("CREATE INDEX");
  }

  @Test
  void uncheckedIdFailsOnRequest() throws IOException {
    project.replace(ScratchProject.RELAY, "\"orders-tx\"", "System.getenv(\"TX\")");
    assertThat(run("check")).isEmpty();
    assertThat(printed()).contains("transactional-id 1 not checked");
    assertThat(run("up-to-date", "failOnUnchecked=true")).isPresent();
    assertThat(run("check", "failOnUnchecked=true")).isPresent();
    assertThat(printed())
        .contains("error [not-checked]")
        .containsOnlyOnce("eoslint:ignore[not-checked]");
  }

  @Test
  void entryOfAFixedMistakeFailsUnlessThatIsOff() throws IOException {
    run("baseline");
    project.write(ScratchProject.RELAY, "class Relay {}");
    assertThat(run("check", "failOnStaleBaseline=false")).isEmpty();
    assertThat(run("check").orElseThrow()).contains("eoslintBaseline --prune");
  }

  @Test
  void laterCheckOfABuildFailsOnAFindingWithoutPrintingItAgain() throws IOException {
    String header = "warning [" + ScratchProject.HARDCODED + "]";
    assertThat(run("check", "formats=github")).isPresent();
    assertThat(runInSameBuild("check", "formats=github")).isPresent();

    assertThat(printed())
        .containsOnlyOnce(header)
        .containsOnlyOnce("::warning ")
        .containsOnlyOnce("Shown by an earlier check: 1 finding.");
    assertThat(outside.resolve("reports/eoslint-github.txt")).content().contains("::warning ");
  }

  @Test
  void laterCheckOfABuildPrintsAFindingThatIsMoreSevereThere() throws IOException {
    project.write("mild.yml", "rules:\n  " + ScratchProject.HARDCODED + ": info\n");
    assertThat(run("check", "config=" + project.root().resolve("mild.yml"))).isEmpty();
    assertThat(runInSameBuild("check")).isPresent();

    assertThat(printed()).contains("warning [" + ScratchProject.HARDCODED + "]");
  }

  @Test
  void laterCheckOfABuildPrintsAndAnnotatesWhatAnEarlierOneHasLetPass() throws IOException {
    assertThat(run("check", "formats=github", PASSING)).isEmpty();
    assertThat(printed()).doesNotContain(ScratchProject.HARDCODED);
    assertThat(runInSameBuild("check", "formats=github")).isPresent();

    assertThat(printed()).contains("warning [" + ScratchProject.HARDCODED + "]", "::warning ");
  }

  @Test
  void laterCheckOfABuildWithNothingToTellPrintsNothing() throws IOException {
    project.write(ScratchProject.RELAY, "class Relay {}");
    assertThat(run("check")).isEmpty();
    assertThat(printed()).isNotEmpty();

    output.reset();
    assertThat(runInSameBuild("check")).isEmpty();
    assertThat(printed()).isEmpty();
  }

  @Test
  void checkOfSomeSubprojectsReportsOnThemWithTheSettingsOfTheWhole() throws IOException {
    project.write("tools/src/main/java/Tool.java", "class Tool {}");
    project.write("orders/.eoslint.yml", "failOn: never\n");
    String whole = "folders=" + project.root();

    assertThat(run("check", whole, "selected=" + project.root().resolve("tools"))).isEmpty();
    assertThat(run("up-to-date", whole)).isPresent();
    assertThat(run("check", whole, "selected=" + module).orElseThrow()).startsWith("eoslint found");
    assertThat(printed()).contains(".eoslint.yml:1:1: note: ", "apply the plugin in 'orders'");
  }

  @Test
  void logOnlyCountsInfosUnlessTheyAreAskedFor() throws IOException {
    project.write(".eoslint.yml", "rules:\n  " + ScratchProject.HARDCODED + ": info\n");
    for (String name : List.of("Stock", "Returns", "Billing")) {
      project.write(
          "orders/src/main/java/" + name + ".java",
          ScratchProject.relay(name).replace("Relay", name));
    }
    String header = "info [" + ScratchProject.HARDCODED + "]";

    assertThat(run("check")).isEmpty();
    assertThat(printed().lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("Main checks: "),
            line ->
                assertThat(line)
                    .startsWith("4 infos.")
                    .contains("'gradle eoslintCheck --show-infos'"));

    output.reset();
    assertThat(run("check", "showInfos=true")).isEmpty();
    assertThat(printed().lines()).filteredOn(line -> line.endsWith(header)).hasSize(4);
    assertThat(printed()).contains("gradle eoslintExplain --rule=" + ScratchProject.HARDCODED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ScratchProject.RELAY,
        ScratchProject.MANIFEST,
        ScratchProject.BASELINE,
        ".eoslint.yml",
        "orders/build.gradle",
        "orders/src/main/resources/application.yml",
        "../client.jar",
        "../client-sources.jar",
        "../eoslint.sarif"
      })
  void isNotUpToDateAfterAChangeTo(String name) throws IOException {
    assertThat(run("check", PASSING)).isEmpty();
    assertThat(run("up-to-date", PASSING)).isEmpty();

    Path file = project.root().resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, "\n");

    assertThat(run("up-to-date", PASSING)).isPresent();
  }

  @Test
  void isNotUpToDateAfterAPeerOutsideTheProjectAppearsOrChanges() throws IOException {
    project.write(".eoslint.yml", "peers: [../maps]\n");
    Path peer = Files.createDirectory(outside.resolve("maps")).resolve("billing.json");
    assertThat(run("check", PASSING)).isEmpty();

    assertThat(run("map", "mapFormats=json=" + peer)).isEmpty();
    assertThat(run("up-to-date", PASSING)).isPresent();
    assertThat(run("check", PASSING)).isEmpty();
    assertThat(run("up-to-date", PASSING)).isEmpty();

    Files.writeString(peer, Files.readString(peer).replace("orders-tx", "billing-tx"));
    assertThat(run("up-to-date", PASSING)).isPresent();
  }

  @Test
  void isNotUpToDateAfterTheKotlinClassesChange() throws IOException {
    describe("classes=" + module.resolve("build/kotlin"), "compiled=true");
    assertThat(run("check", PASSING)).isEmpty();
    assertThat(run("up-to-date", PASSING)).isEmpty();

    project.write("orders/build/kotlin/Relay.class", "rebuilt");

    assertThat(run("up-to-date", PASSING)).isPresent();
  }

  @Test
  void recordsTheClassPathAlsoWhenItIsUpToDate() throws IOException {
    Path record = module.resolve("build/eoslint/classpath.txt");
    assertThat(run("check", PASSING)).isEmpty();
    assertThat(record).hasContent(outside.resolve("client.jar").toString());

    Files.delete(record);

    assertThat(run("up-to-date", PASSING)).isEmpty();
    assertThat(record).isRegularFile();
  }

  @Test
  void staysUpToDateAfterAChangeToWhatIsNotRead() throws IOException {
    assertThat(run("check", PASSING)).isEmpty();

    project.write("README.md", "Orders");
    project.write("orders/build/resources/main/application.yml", "a: b");
    project.write("orders/src/test/java/RelayTest.java", "class RelayTest {}");

    assertThat(run("up-to-date", PASSING)).isEmpty();
    assertThat(run("up-to-date", "failOn=error")).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"changedSince=HEAD", "formats=github"})
  void isNeverUpToDateWith(String property) throws IOException, InterruptedException {
    project.git("init", "-q");
    project.commit();

    assertThat(run("check", PASSING, property)).isEmpty();
    assertThat(run("up-to-date", PASSING, property)).isPresent();
  }

  @Test
  void takesTheVersionAndTheSourcesFromGradle() throws IOException {
    project.write(
        "orders/build.gradle", "dependencies { api 'org.apache.kafka:kafka-clients:4.0.0' }");
    project.move(ScratchProject.RELAY, "orders/generated/Relay.java");
    describe(
        "sourceRoots=" + module.resolve("generated"),
        "dependencies=org.apache.kafka:kafka-clients:3.9.1");

    assertThat(run("check", "verbose=true")).isPresent();
    assertThat(printed())
        .containsPattern("Kafka clients: 3\\.9\\S* in .*orders")
        .doesNotContain("Kafka clients: 4");
  }

  @Test
  void propertiesOverrideTheSettingsFileInBothDirections() throws IOException {
    project.write(".eoslint.yml", "includeTests: true\n");
    project.move(ScratchProject.RELAY, "orders/src/test/java/Relay.java");
    project.write("orders/src/main/java/Empty.java", "class Empty {}");

    assertThat(run("check")).isPresent();
    assertThat(run("check", "includeTests=false")).isEmpty();
  }

  @Test
  void strictOverridesTheSettingsFileInBothDirections() throws IOException {
    Files.delete(project.root().resolve(ScratchProject.RELAY));
    project.write(
        "orders/src/main/java/Invoices.java",
        """
        import com.acme.billing.Billing;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.stereotype.Component;

        @Component
        class Invoices {
          private final Billing billing;

          Invoices(Billing billing) {
            this.billing = billing;
          }

          @KafkaListener(topics = "invoices")
          void on(String invoice) {
            try {
              billing.charge(invoice);
            } catch (RuntimeException failure) {
              failure.printStackTrace();
            }
          }
        }
        """);

    assertThat(run("check")).isEmpty();
    assertThat(printed()).contains("'strict = true'");
    assertThat(run("check", "strict=true")).isPresent();

    project.write(".eoslint.yml", "strict: true\n");
    assertThat(run("check")).isPresent();
    assertThat(run("check", "strict=false")).isEmpty();
  }

  @Test
  void whyAlsoTellsOfAFindingInTheBaseline() throws IOException {
    assertThat(run("baseline")).isEmpty();

    assertThat(run("why", "at=../" + ScratchProject.RELAY)).isEmpty();
    assertThat(printed()).contains("Finding at " + ScratchProject.RELAY, ScratchProject.HARDCODED);
  }

  @Test
  void baselineNamesTheKotlinThatItCouldNotRead() throws IOException {
    project.write(
        "orders/src/main/kotlin/Audit.kt", "import org.apache.kafka.clients.producer.Producer");

    assertThat(run("baseline")).isEmpty();
    assertThat(printed()).contains("Audit.kt:1:1: not checked: ", "'gradle classes'");
  }

  @Test
  void baselineAcceptsTheFindings() throws IOException {
    assertThat(run("baseline")).isEmpty();

    assertThat(run("check")).isEmpty();
    assertThat(run("check", "noBaseline=true")).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          check   | failOn=eror            | 'failOn' in eoslint { }. Did you mean 'error'?
          check   | minimumConfidence=sure | 'minimumConfidence' in eoslint { }
          check   | minimumSeverity=never  | 'minimumSeverity' in eoslint { }
          check   | kafkaVersion=new       | 'kafkaVersion' in eoslint { }
          check   | formats=pdf            | 'formats' in eoslint { }
          check   | formats=json=../../eoslint.sarif | reports both go to
          check   | config=none.yml        | There is no settings file
          fix     | ignore=no-such-rule    | 'gradle eoslintExplain' lists all rules.
          explain | rule=no-such-rule      | 'gradle eoslintExplain' lists all rules.
          why     | verbose=false          | --at=FILE[:LINE]
          why     | at=Missing.java:3      | There is no file 'Missing.java'
          why     | at=src                 | 'src' is not a file
          why     | at=build.gradle:99     | has no line 99
          why     | at=../../client.jar    | is outside the project
          map     | mapFormats=sarif       | 'mapFormats' in eoslint { }
          map     | checkMap=true          | does not exist
          """)
  void saysWhatIsWrong(String task, String property, String message) throws IOException {
    assertThat(run(task, property).orElseThrow()).contains(message);
  }

  @Test
  void saysHowToSeeWhatIsBelowTheMinimumOfSeverity() throws IOException {
    run("check", "minimumSeverity=warning", "minimumSeverity=info");
    assertThat(printed()).contains("1 warning").doesNotContain("not looked for");

    run("check", "minimumSeverity=warning");
    assertThat(printed())
        .contains(
            "Infos were not looked for; see them with 'gradle eoslintCheck --min-severity=info'.");
  }

  @Test
  void mapAndWhyIgnoreTheMinimumOfSeverity() throws IOException {
    assertThat(run("map", "minimumSeverity=error")).isEmpty();
    assertThat(run("why", "minimumSeverity=error", "at=src/main/java/Relay.java:7")).isEmpty();

    assertThat(outside.resolve("reports/eoslint-map.html"))
        .content()
        .contains(ScratchProject.HARDCODED)
        .doesNotContain("not looked for");
    assertThat(printed()).contains(ScratchProject.HARDCODED);
  }

  @Test
  void takesTheNamesOfGroups() throws IOException {
    assertThat(run("check", "select=main-checks")).isPresent();
    assertThat(run("check", "ignore=main-checks")).isEmpty();
    assertThat(run("explain", "rule=flink")).isEmpty();
    assertThat(printed()).contains("flink: Flink", "sink-without-delivery-guarantee");
  }

  private void jar(String name, String entry) throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(outside.resolve(name)))) {
      jar.putNextEntry(new ZipEntry(entry));
    }
  }

  private void describe(String... more) throws IOException {
    write(
        "module.txt",
        List.of(
            "folder=" + module,
            "output=" + module.resolve("build"),
            "jars=" + outside.resolve("client.jar")),
        more);
  }

  private Optional<String> run(String task, String... properties) throws IOException {
    write("printed.txt", List.of());
    return runInSameBuild(task, properties);
  }

  private Optional<String> runInSameBuild(String task, String... properties) throws IOException {
    Path request =
        write(
            "request.txt",
            List.of(
                "folders=" + module,
                "request=" + outside.resolve("request.txt"),
                "modules=" + outside.resolve("module.txt"),
                "cache=" + outside.resolve("cache"),
                "reports=" + outside.resolve("reports"),
                "sarifFile=" + outside.resolve("eoslint.sarif"),
                "state=" + outside.resolve("passed.txt")),
            properties);
    Surroundings surroundings =
        new Surroundings(InputStream.nullInputStream(), output, output, Map.of(), module, false);
    return new GradleRun(new GradleValues(List.of(request)), ScratchProject::linter, surroundings)
        .failure(task);
  }

  private Path write(String name, List<String> lines, String... more) throws IOException {
    return Files.write(
        outside.resolve(name),
        Stream.concat(lines.stream(), Stream.of(more))
            .map(line -> line.split("=", 2))
            .map(parts -> parts[0] + "=" + URLEncoder.encode(parts[1], StandardCharsets.UTF_8))
            .toList());
  }

  private String printed() {
    return output.toString(StandardCharsets.UTF_8);
  }
}

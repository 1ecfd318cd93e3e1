package dev.eoslint.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.fixtures.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The examples of the two pages on the API work, and all that the pages show is marked as API. The
 * drills need a broker, so drill-proofs runs them.
 */
final class JavaApiTest {
  private static final List<Page> PAGES =
      List.of(Page.ofGuide("java-api.md"), Page.ofGuide("drills.md"));

  /** Gives the examples that are no whole files the variables that their pages speak of. */
  private static final String FRAGMENTS =
      """
      import static org.assertj.core.api.Assertions.assertThat;

      import dev.eoslint.analyzer.model.*;
      import dev.eoslint.analyzer.rule.*;
      import dev.eoslint.drills.*;
      import java.time.Duration;
      import java.util.List;
      import java.util.stream.IntStream;

      class Fragments {
        Problem problem;
        Producer producer;
        ClientConfig config;
        String broker;
        Billing billing;
        Payments payments;
      %s
      }

      interface Billing {
        AutoCloseable start();
        AutoCloseable startOn(String host);
        String[] arguments();
      }

      interface Payments {
        List<String> charges();
        void goDown();
        void comeBack();
        int refusedCalls();
        void answerAfter(Duration delay);
      }

      interface Broker {
        String bootstrapServers();
        void createTopic(String name);
      }

      class BrokerExtension implements org.junit.jupiter.api.extension.Extension {}
      """;

  /** A type or constant, a called method, or a name in camel case. */
  private static final Pattern JAVA_NAME =
      Pattern.compile("\\b(?:[A-Z]\\w*|\\w+(?=\\()|[a-z]+[A-Z]\\w*)");

  private static final Pattern MEMBER_OF_TYPE = Pattern.compile("\\b[A-Z]\\w*\\.\\w+");

  private static final Pattern JAVADOC_FILE = Pattern.compile("<include>(.+\\.java)</include>");

  /** What the text of the pages names of Java, Kafka, Spring, SQL and the user's own code. */
  private static final Set<String> FOREIGN =
      Set.of(
          "Api",
          "AutoCloseable",
          "Billing",
          "Broker",
          "BrokerExtension",
          "Dmaven",
          "Dquick",
          "EmbeddedKafka",
          "EmbeddedKafkaBroker",
          "HOSTNAME",
          "INSERT",
          "JsonSerializer",
          "KafkaListenerEndpointRegistry",
          "MERGE",
          "ProducerFactory",
          "RecordHeader",
          "SIGKILL",
          "Shipping",
          "SpringApplication",
          "SpringBootTest",
          "assign",
          "getBrokersAsString",
          "processBuilder",
          "run",
          "stopContainerWhenFenced",
          "subscribe",
          "updateConfigs");

  private static Path classes;
  private static CompiledExamples examples;

  @BeforeAll
  static void compileExamples(@TempDir Path folder) throws IOException {
    List<String> files = new ArrayList<>();
    StringBuilder fragments = new StringBuilder();
    PAGES.stream()
        .flatMap(page -> page.codeBlocks().stream())
        .filter(block -> block.getInfo().startsWith("java"))
        .map(FencedCodeBlock::getLiteral)
        .forEach(code -> {
          if (code.startsWith("import ")) {
            files.add(code);
          } else {
            fragments.append("{\n").append(code).append(";\n}\n");
          }
        });
    files.add(FRAGMENTS.formatted(fragments));
    classes = folder;
    examples = CompiledExamples.of(files, folder);
  }

  @Test
  void programReportsItsOwnRule(@TempDir Path project) throws Exception {
    Files.writeString(
        Files.createDirectory(classes.resolve("house-rules")).resolve("missing-client-id.md"),
        "# Producer without client.id\n\nA producer has no client.id.\n");
    Files.writeString(
        project.resolve("Sender.java"),
        """
        import java.util.Properties;
        import org.apache.kafka.clients.producer.KafkaProducer;

        class Sender {
          public static void main(String[] args) {
            Properties settings = new Properties();
            settings.put("bootstrap.servers", "kafka:9092");
            new KafkaProducer<String, String>(settings).close();
          }
        }
        """);

    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                classes + File.pathSeparator + System.getProperty("java.class.path"),
                "HouseLinter",
                project.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(program.getInputStream().readAllBytes(), UTF_8))
        .contains("\"missing-client-id\"", "The producer has no client.id.");
    assertThat(program.waitFor()).isZero();
  }

  @Test
  void examplesUseOnlyMarkedNames() {
    assertThat(examples.used().stream().map(JavaApiTest::nameOf))
        .contains("Linter.lint", "FixIntent.withRisk", "Drill.killMidBatch");
    assertThat(examples.marked()).containsAll(examples.used());
  }

  @Test
  void textShowsOnlyMarkedNames() {
    assertThat(inText(JAVA_NAME).filter(name -> !FOREIGN.contains(name)))
        .isSubsetOf(examples.marked().stream().map(it -> it.getSimpleName().toString()).toList());
    assertThat(inText(MEMBER_OF_TYPE).filter(name -> !FOREIGN.contains(name.split("\\.", 2)[0])))
        .isSubsetOf(examples.marked().stream().map(JavaApiTest::nameOf).toList());
  }

  @Test
  void apiIsSmall() {
    List<Element> types = markedTypes();

    assertThat(types).hasSizeLessThanOrEqualTo(50);
    assertThat(examples.marked().size() - types.size()).isLessThanOrEqualTo(250);
  }

  /** A release has room only for the Javadoc of the API, so these modules list its files. */
  @ParameterizedTest
  @ValueSource(strings = {"analyzer/analyzer", "analyzer/inputs", "analyzer/model", "reports"})
  void javadocCoversTheMarkedTypes(String module) throws IOException {
    Path home = Repository.root().resolve(module);
    List<PathMatcher> listed =
        JAVADOC_FILE
            .matcher(Files.readString(home.resolve("pom.xml")))
            .results()
            .map(it -> home.getFileSystem().getPathMatcher("glob:" + it.group(1)))
            .toList();
    Stream<String> marked =
        markedTypes().stream()
            .map(type -> type.toString().replace('.', '/') + ".java")
            .filter(file -> Files.exists(home.resolve("src/main/java").resolve(file)));

    assertThat(marked)
        .isNotEmpty()
        .allMatch(file -> listed.stream().anyMatch(it -> it.matches(Path.of(file))));
  }

  @Test
  void onlyRecordsThatChooseRulesPromiseTheirConstructors() {
    assertThat(
            examples.marked().stream()
                .filter(it -> it.getKind() == ElementKind.CONSTRUCTOR)
                .map(Element::getEnclosingElement)
                .filter(type -> type.getKind() == ElementKind.RECORD)
                .map(type -> type.getSimpleName().toString()))
        .containsExactlyInAnyOrder("RuleSet", "RuleSelection");
  }

  @Test
  void counterexampleIsBuiltStepByStep() {
    Site site = Site.startOf("Sender.java");

    Counterexample run =
        Counterexample.NONE
            .then(Counterexample.Kind.FAULT, site, "the send fails")
            .then(Counterexample.Kind.HARM, site, "the record is lost");

    assertThat(run.steps())
        .extracting(Counterexample.Step::text)
        .containsExactly("the send fails", "the record is lost");
  }

  private static List<Element> markedTypes() {
    return examples.marked().stream()
        .filter(it -> it.getEnclosingElement().getKind() == ElementKind.PACKAGE)
        .toList();
  }

  private static Stream<String> inText(Pattern pattern) {
    return PAGES.stream()
        .flatMap(page -> page.inlineCode().stream())
        .flatMap(code -> pattern.matcher(code).results())
        .map(MatchResult::group);
  }

  private static String nameOf(Element member) {
    return member.getEnclosingElement().getSimpleName() + "." + member.getSimpleName();
  }
}

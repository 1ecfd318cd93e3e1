package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.MANIFEST;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.REPLICAS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Encodings and line ends change no finding, and a file that cannot be read is named. */
final class EncodingsTest {

  private static final String CONFIG = "orders/src/main/resources/application.properties";
  private static final String POM = "orders/pom.xml";
  private static final String SETTINGS = ".eoslint.yml";
  private static final String NOT_TEXT = "is binary or in UTF-16 without a byte order mark";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    project.deploy(3);
    project.replace(MANIFEST, "spec:\n  replicas", "spec: # Größe\n  replicas");
    project.replace(RELAY, "class Relay {", "class Relay { // Größe\n  String größe = \"café\";");
    project.write(CONFIG, "# Größe\nspring.kafka.producer.acks=0\n");
    project.write(POM, "<project><!-- Größe -->\n<artifactId>orders</artifactId></project>");
    project.write(SETTINGS, "# Größe\nfailOn: never\n");
    project.write(".gitignore", "scratch/\n");
    project.write("scratch/Relay.java", ScratchProject.relay("scratch-tx"));
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, true, \\n",
    "UTF-8, false, \\r\\n",
    "UTF-8, false, \\r",
    "ISO-8859-1, false, \\n",
    "x-MacRoman, false, \\r\\n",
    "UTF-16LE, true, \\r\\n",
    "UTF-16BE, true, \\n",
    "UTF-32LE, true, \\n"
  })
  void variantsGiveTheSameReport(Charset charset, boolean marked, String lineEnd)
      throws IOException {
    assertThat(project.findings()).contains(RELAY + " " + REPLICAS, CONFIG + " acks-not-all");
    Call.Outcome clean = project.run();

    for (String file : List.of(RELAY, MANIFEST, CONFIG, POM, SETTINGS)) {
      String text = project.read(file).replace("\n", lineEnd.translateEscapes());
      Files.writeString(path(file), (marked ? "\uFEFF" : "") + text, charset);
    }
    // Git ends no line at a lone CR.
    Files.writeString(
        path(".gitignore"), (marked ? "\uFEFF" : "") + "# Größe\r\nscratch/\r\n", charset);

    Call.Outcome outcome = project.run();
    assertThat(outcome.out()).isEqualTo(clean.out());
    assertThat(outcome.exitCode()).isEqualTo(clean.exitCode());
    assertThat(outcome.err()).contains("Analyzed 5 files").doesNotContain(": gap: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {RELAY, MANIFEST, CONFIG, POM, SETTINGS})
  void utf16WithoutAMarkIsNamed(String file) throws IOException {
    saveAs(file, UTF_16LE);

    assertThat(report().replace('\\', '/').lines())
        .anyMatch(line -> line.contains(file) && line.contains(NOT_TEXT));
  }

  @Test
  void invalidBytesAreNotedOnlyOutsideOfComments() throws IOException {
    saveAs(MANIFEST, ISO_8859_1);
    assertThat(project.run().err()).doesNotContain("not valid");

    saveAs(RELAY, ISO_8859_1);
    assertThat(project.run().err()).contains("Relay.java:5:12: note: The file is not valid UTF-8");
  }

  @Test
  void unreadableKafkaCodeMakesTheRunIncomplete() throws IOException {
    project.write("orders/src/main/java/Other.java", "class Other {}");
    saveAs("orders/src/main/java/Other.java", UTF_16LE);
    project.write("orders/src/main/resources/application-prod.yml", "\0GITCRYPT\0");
    assertThat(report()).contains("exitCode=0", "Other.java", "application-prod.yml");

    saveAs(RELAY, UTF_16LE);
    assertThat(project.run().exitCode()).isGreaterThan(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          pom.xml | <properties><project.build.sourceEncoding>Cp1252</project.build.sourceEncoding></properties>
          pom.xml | <properties><cs>Cp1252</cs><project.build.sourceEncoding>UTF-8</project.build.sourceEncoding></properties><build><plugins><plugin><artifactId>maven-compiler-plugin</artifactId><configuration><encoding>${cs}</encoding></configuration></plugin></plugins></build>
          build.gradle | compileJava.options.encoding = 'Cp1252'
          build.gradle | [compileJava, compileTestJava]*.options*.encoding = 'Cp1252'
          build.gradle | tasks.withType(JavaCompile) { options.encoding = 'Cp1252' }; javadoc { options.encoding = 'UTF-8' }
          build.gradle.kts | tasks.withType<JavaCompile>().configureEach { options.encoding = "Cp1252" }
          """)
  void javaIsReadAndFixedInTheEncodingOfItsBuild(String build, String declaration)
      throws IOException {
    Charset charset = Charset.forName("windows-1252");
    Files.delete(path(POM));
    project.write(
        "orders/" + build,
        build.equals("pom.xml")
            ? "<project><artifactId>orders</artifactId>" + declaration + "</project>"
            : declaration);
    project.replace(RELAY, "\"orders-tx\");", "\"€-tx\");\nsettings.put(\"acks\", \"1\");");
    String fixed = project.read(RELAY).replace("\"1\"", "\"all\"");
    saveAs(RELAY, charset);

    assertThat(project.run().out()).contains("€-tx");
    project.run("fix", "--ignore", REPLICAS);
    assertThat(path(RELAY)).hasBinaryContent(fixed.getBytes(charset));
  }

  @Test
  void fixRefusesAFileThatIsNotValidInItsEncoding() throws IOException {
    project.replace(RELAY, "\"orders-tx\");", "\"tx\");\nsettings.put(\"acks\", \"1\");");
    saveAs(RELAY, ISO_8859_1);
    byte[] before = Files.readAllBytes(path(RELAY));

    Call.Outcome outcome = project.run("fix");

    assertThat(outcome.err()).containsPattern("Relay.java.*it is not valid UTF-8");
    assertThat(path(RELAY)).hasBinaryContent(before);
  }

  @Test
  void fixLeavesUtf16WithoutAMarkAlone() throws IOException {
    saveAs(CONFIG, UTF_16LE);
    byte[] before = Files.readAllBytes(path(CONFIG));

    Call.Outcome outcome = project.run("fix", "--unsafe");

    assertThat(outcome.out() + outcome.err()).contains(NOT_TEXT);
    assertThat(path(CONFIG)).hasBinaryContent(before);
  }

  @Test
  void baselineWithInvalidBytesOpensButIsNotRewritten() throws IOException {
    project.run("baseline", "--fail-on=info");
    List<String> lines = project.read(BASELINE).lines().toList();
    String stale = lines.get(lines.size() - 1).replace("orders/", "größe/");
    Files.writeString(path(BASELINE), project.read(BASELINE) + stale + "\n", ISO_8859_1);
    byte[] before = Files.readAllBytes(path(BASELINE));

    assertThat(project.findings()).isEmpty();
    assertThat(project.run("baseline").err()).contains("cannot be written: it is not valid UTF-8");
    assertThat(path(BASELINE)).hasBinaryContent(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void propertiesShowTheirAccentsInBothEncodings(Charset charset) throws IOException {
    project.write(CONFIG, "spring.kafka.producer.acks=größe\n");
    saveAs(CONFIG, charset);

    assertThat(project.run().out()).contains("größe");
  }

  /** Read as ISO-8859-1, the ellipsis of Windows is the control character "next line". */
  @Test
  void reasonWithAnEllipsisStillSuppressesInProperties() throws IOException {
    project.replace(CONFIG, "# Größe", "# eoslint:ignore[acks-not-all] Speed… matters here");
    saveAs(CONFIG, Charset.forName("windows-1252"));

    assertThat(project.findings()).isNotEmpty().noneMatch(line -> line.startsWith(CONFIG));
  }

  @Test
  void invalidBytesAreNotedInAClassThatKafkaCodeUses() throws IOException {
    String ids = "orders/src/main/java/Ids.java";
    project.write(ids, "class Ids { static final String ORDERS = \"café\"; }");
    project.replace(RELAY, "\"orders-tx\"", "Ids.ORDERS");
    saveAs(ids, ISO_8859_1);

    assertThat(project.run().err()).contains("Ids.java:1:46: note: The file is not valid UTF-8");
  }

  @Test
  void baselineKeysAndFingerprintsOfLatin1AreThoseOfUtf8() throws IOException {
    project.replace(RELAY, "orders-tx", "café-tx");
    project.run("baseline");
    String baseline = project.read(BASELINE);
    List<String> fingerprints = fingerprints();
    Files.delete(path(BASELINE));
    saveAs(RELAY, ISO_8859_1);

    project.run("baseline");

    assertThat(project.read(BASELINE)).contains(RELAY).isEqualTo(baseline);
    assertThat(fingerprints()).isNotEmpty().isEqualTo(fingerprints);
  }

  @Test
  void declaringAMultiByteEncodingKeepsBaselineKeysAndFingerprints() throws IOException {
    Charset gbk = Charset.forName("GBK");
    project.replace(RELAY, "// Größe\n  String größe = \"café\";", "\n");
    project.replace(RELAY, "orders-tx", "订单-tx");
    saveAs(RELAY, gbk);
    project.run("baseline");
    String baseline = project.read(BASELINE);
    List<String> fingerprints = fingerprints();
    Files.delete(path(BASELINE));
    project.replace(
        POM,
        "</project>",
        "<properties><project.build.sourceEncoding>GBK</project.build.sourceEncoding></properties>"
            + "</project>");

    assertThat(project.run().out()).contains("订单-tx");
    project.run("baseline");

    assertThat(project.read(BASELINE)).contains(RELAY).isEqualTo(baseline);
    assertThat(fingerprints()).isNotEmpty().isEqualTo(fingerprints);
  }

  private List<String> fingerprints() {
    return Pattern.compile("\"fingerprint\": ?\"\\w+")
        .matcher(project.run("--no-baseline", "--format=gitlab").out())
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private String report() {
    return project.run().toString();
  }

  private void saveAs(String file, Charset charset) throws IOException {
    Files.writeString(path(file), project.read(file), charset);
  }

  private Path path(String file) {
    return project.root().resolve(file);
  }
}

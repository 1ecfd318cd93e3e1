package dev.eoslint.analyzer.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.source.SourceReader;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The versions that a Maven build gets from parents and BOMs in the local repository. */
final class InheritedVersionsTest {
  private static final String BOOT = "org.springframework.boot:spring-boot-dependencies";
  private static final String BOOT_PARENT = "org.springframework.boot:spring-boot-starter-parent";
  private static final String CLIENTS = "org.apache.kafka:kafka-clients";
  private static final String SPRING_KAFKA = "org.springframework.kafka:spring-kafka";

  @TempDir private Path root;
  @TempDir private Path repository;
  private SourceReader sources;
  private ProjectReader reader;

  @BeforeEach
  void createReader() {
    sources =
        new SourceReader(
            new SourceRequest(
                root, List.of(root), List.of(), TriggerWords.of(List.of(), List.of()), false));
    reader = new ProjectReader(sources);
  }

  @Test
  void parentsLeadToBoot() throws IOException {
    install("com.acme:services:1", parent("com.acme:base:2"));
    install("com.acme:base:2", parent(BOOT_PARENT + ":2.3.12.RELEASE"));
    build(parent("com.acme:services:1"));

    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("2.3.12"));
    assertThat(version(CLIENTS)).isEqualTo(KafkaVersion.parse("2.5.0"));
  }

  @Test
  void buildOverridesThePropertiesOfAParentButNotOfABom() throws IOException {
    String own = "<properties><boot>3.3.5</boot><kafka.version>3.9.0</kafka.version></properties>";
    install(
        "com.acme:base:1",
        "<properties><boot>2.7.18</boot></properties>" + managing(BOOT + ":${boot}:import"));

    build(parent("com.acme:base:1") + own);
    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("3.3.5"));
    assertThat(version(CLIENTS)).isEqualTo(KafkaVersion.parse("3.7.0"));

    build(managing("com.acme:base:1:import") + own);
    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("2.7.18"));
  }

  @Test
  void childOfBootsParentSetsVersionsByProperty() throws IOException {
    install(
        "com.acme:base:1",
        parent(BOOT_PARENT + ":2.3.12.RELEASE")
            + "<properties><spring-kafka.version>2.6.7</spring-kafka.version></properties>");
    build(parent("com.acme:base:1"));

    assertThat(version(SPRING_KAFKA)).isEqualTo(KafkaVersion.parse("2.6.7"));
  }

  @Test
  void firstImportWinsAndAParentBeatsAll() throws IOException {
    install("com.acme:kafka:1", managing(CLIENTS + ":3.9.1:compile"));
    install("com.acme:boot:1", managing(BOOT + ":2.7.18:import"));

    build(managing("com.acme:kafka:1:import", "com.acme:boot:1:import"));
    assertThat(version(CLIENTS)).isEqualTo(KafkaVersion.parse("3.9.1"));

    build(managing("com.acme:boot:1:import", "com.acme:kafka:1:import"));
    assertThat(version(CLIENTS)).isEqualTo(KafkaVersion.parse("3.1.1"));

    build(parent(BOOT_PARENT + ":2.7.18") + managing("com.acme:kafka:1:import"));
    assertThat(version(CLIENTS)).isEqualTo(KafkaVersion.parse("3.1.1"));
  }

  @Test
  void readerNoticesAPomThatAppearsOrChanges() throws IOException {
    build(parent("com.acme:base:1"));
    assertThat(version(BOOT)).isEmpty();

    install("com.acme:base:1", parent(BOOT_PARENT + ":3.3.5"));
    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("3.3.5"));

    install("com.acme:base:1", parent(BOOT_PARENT + ":3.3.6"));
    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("3.3.6"));
    assertThat(read()).isSameAs(read());
  }

  @Test
  void bomsMayImportEachOther() throws IOException {
    install("com.acme:a:1", managing("com.acme:b:1:import"));
    install("com.acme:b:1", managing("com.acme:a:1:import", BOOT + ":3.3.5:import"));
    build(managing("com.acme:a:1:import"));

    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("3.3.5"));
  }

  @Test
  void unusablePomsAreAGapAndLeaveWhatTheBuildStates() throws IOException {
    build(
        parent("com.acme:base:0")
            + "<properties><spring-boot.version>3.3.5</spring-boot.version></properties>");

    install("com.acme:base:0", "<dependencies>");
    assertGap("com/acme/base/0/base-0.pom cannot be used");

    install("com.acme:base:0", parent("com.acme:base:0"));
    assertGap("cycle");

    for (int level = 0; level < 40; level++) {
      install("com.acme:base:" + level, managing("com.acme:base:" + (level + 1) + ":import"));
    }
    assertGap("nested more than 32 deep");
  }

  @Test
  void coordinatesNameNoOtherPath() throws IOException {
    install("com.acme:base:1", parent(BOOT_PARENT + ":3.3.5"));
    Files.move(
        repository.resolve("com/acme/base/1/base-1.pom"),
        repository.resolve("com/acme/base-...pom"));
    build(parent("com.acme:base:.."));

    assertThat(version(BOOT)).isEmpty();
  }

  private void assertGap(String reason) {
    assertThat(read().gaps()).singleElement().asString().contains("pom.xml", reason);
    assertThat(version(BOOT)).isEqualTo(KafkaVersion.parse("3.3.5"));
  }

  private Optional<KafkaVersion> version(String artifact) {
    return read().projectsIn("").get(0).libraries().version(artifact);
  }

  private BuildFiles read() {
    return reader.read(List.of(), Optional.of(repository)).buildFiles();
  }

  private void build(String body) throws IOException {
    Path file = root.resolve("pom.xml");
    Files.writeString(file, "<project>" + fields("shop:orders:1") + body + "</project>");
    sources.update(Map.of(), Set.of(file));
  }

  private void install(String id, String body) throws IOException {
    String[] parts = id.split(":", -1);
    Path folder =
        repository.resolve(parts[0].replace('.', '/')).resolve(parts[1]).resolve(parts[2]);
    Files.writeString(
        Files.createDirectories(folder).resolve(parts[1] + "-" + parts[2] + ".pom"),
        "<project>" + fields(id) + body + "</project>");
  }

  private static String parent(String id) {
    return "<parent>" + fields(id) + "</parent>";
  }

  /** Takes each entry as {@code group:artifact:version:scope}. */
  private static String managing(String... entries) {
    return Stream.of(entries)
        .map(id ->
            "<dependency>%s<scope>%s</scope></dependency>"
                .formatted(fields(id), id.split(":", -1)[3]))
        .collect(
            Collectors.joining(
                "",
                "<dependencyManagement><dependencies>",
                "</dependencies></dependencyManagement>"));
  }

  private static String fields(String id) {
    String[] parts = id.split(":", -1);
    return "<groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"
        .formatted(parts[0], parts[1], parts[2]);
  }
}

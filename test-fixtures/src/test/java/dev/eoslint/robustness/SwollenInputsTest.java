package dev.eoslint.robustness;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No reader fails, or takes far longer, if a part of its input is repeated or nested many times.
 * The random trials take {@code -Dswellings.seed=N} and {@code -Dswellings.count=N}.
 */
@Tag("robustness")
@Tag("slow")
final class SwollenInputsTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Swellings SWELLINGS = new Swellings(Repository.projects());

  @TempDir private Path folder;

  static LongStream seeds() {
    long first = Long.getLong("swellings.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("swellings.count", 200));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void randomPlaceOfAFixture(long seed) throws IOException {
    HostileProject project = new HostileProject(folder);
    String place = SWELLINGS.write(seed, project);

    assertThatCode(() -> assertTimeoutPreemptively(LIMIT, project::run))
        .as(place)
        .doesNotThrowAnyException();
  }

  static List<Arguments> searchedFiles() {
    return List.of(
        Arguments.of("line.tf", "isolation.level=a%d "),
        Arguments.of("lines.tf", "isolation.level=a%d\n"),
        Arguments.of("command.sh", "-Disolation.level=a%d \\\n"),
        Arguments.of("values.yaml", "a%d: {isolation.level: a}\n"),
        Arguments.of("name.tf", "isolation.level.sql%d."));
  }

  @Test
  void blanksInAChartsAction() throws IOException {
    HostileProject project = HostileProject.create(folder);
    project.write("chart/Chart.yaml", "name: journal");
    project.write(
        "chart/templates/map.yaml", "kind: ConfigMap\ndata: {{ a" + " ".repeat(500_000) + "b }}");

    assertTimeoutPreemptively(LIMIT, project::assertProblemBesideIsFound);
  }

  @Test
  void manyKeysInAFileThatCodeLoads() throws IOException {
    HostileProject project = HostileProject.create(folder);
    project.write(
        "src/main/resources/client.properties",
        "bootstrap.servers=kafka:9092\n" + HostileProject.numbered(90_000, "k%d=1\n"));
    project.write(
        "src/main/java/Loader.java",
        HostileProject.KAFKA_IMPORT
            + """
            class Loader {
              public static void main(String[] args) throws Exception {
                var config = new java.util.Properties();
                config.load(Loader.class.getResourceAsStream("/client.properties"));
                new KafkaProducer<String, String>(config).close();
              }
            }
            """);

    assertTimeoutPreemptively(LIMIT, project::assertProblemBesideIsFound);
  }

  @ParameterizedTest
  @MethodSource("searchedFiles")
  void searchedFile(String name, String part) throws IOException {
    HostileProject project = HostileProject.create(folder);
    project.write(name, HostileProject.numbered(30_000, part) + "x=1");

    assertTimeoutPreemptively(LIMIT, project::assertProblemBesideIsFound);
  }
}

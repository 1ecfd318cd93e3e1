package dev.eoslint.analyzer.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class BuildFilesTest {
  private static final String CLIENTS =
      "<dependencies><dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>%s</version></dependency></dependencies>";
  private final TreeOnDisk tree;

  BuildFilesTest(@TempDir Path folder) {
    tree =
        TreeOnDisk.in(folder)
            .withPom("good", "good", "<name>S&oslash;ren</name>" + CLIENTS.replace("%s", "2.8.2"));
  }

  static List<Arguments> badFiles() {
    return List.of(
        arguments("pom.xml", "more than 500 properties", doubling("")),
        arguments("pom.xml", "more than 65536 characters", doubling("x".repeat(9_000))),
        arguments("pom.xml", "100 deep", "<project>" + "<a>".repeat(50_000)),
        arguments("pom.xml", "longer than", " ".repeat(1_000_001)),
        arguments("pom.xml", "well-formed", "<project><artifactId>a</project>"),
        arguments("build.gradle", "100 deep", "a {".repeat(50_000)),
        arguments("build.gradle", "not closed", "dependencies {"),
        arguments("build.gradle", "65536 characters", "a = 'x'\n" + "a = a + a\n".repeat(40)),
        arguments("gradle/libs.versions.toml", "TOML", "[versions"),
        arguments("gradle/libs.versions.toml", "TOML", "a = " + "[".repeat(50_000)));
  }

  private static String doubling(String seed) {
    StringBuilder pom =
        new StringBuilder("<project><artifactId>a</artifactId><properties><p0>" + seed + "</p0>");
    for (int level = 1; level <= 40; level++) {
      pom.append("<p%1$s>${p%2$s}${p%2$s}</p%1$s>".formatted(level, level - 1));
    }
    return pom + "</properties>" + CLIENTS.replace("%s", "${p40}") + "</project>";
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("badFiles")
  void aBadFileIsAGapAndTheRestIsRead(String file, String reason, String content) {
    BuildFiles files = BuildFiles.read(tree.with(file, content).sources());

    assertThat(files.gaps())
        .singleElement()
        .satisfies(gap -> {
          assertThat(gap.site().file()).isEqualTo(file);
          assertThat(gap.reason()).contains(reason);
        });
    assertThat(KafkaVersionDetection.detect(files))
        .containsEntry("good", KafkaVersion.parse("2.8.2"));
  }

  @Test
  void randomScriptsDoNotAffectOtherProjects() {
    String[] tokens =
        "api |id |alias|apply from: |project|configure|include |sourceSets.main.srcDir |a|=|+|,|:|()|[]|{}|{a}|'|\"|\"$a\"|':'|'a:b:'|${|/|\\|\n|\n"
            .split("\\|");
    Random random = new Random(1);
    for (int index = 0; index < 300; index++) {
      tree.with(
          index + "/settings.gradle",
          random
              .ints(25, 0, tokens.length)
              .mapToObj(token -> tokens[token])
              .collect(Collectors.joining()));
    }

    assertThat(DetectedVersions.in(tree)).containsOnlyKeys("good");
  }
}

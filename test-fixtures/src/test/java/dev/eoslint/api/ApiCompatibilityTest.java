package dev.eoslint.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Fails when released API is removed or changed. {@code -DupdateApi} records additions. */
final class ApiCompatibilityTest {

  private static final Path RELEASED = Repository.root().resolve("test-fixtures/public-api.txt");

  @Test
  void releasedSignaturesStillExist() throws IOException, ClassNotFoundException {
    assertThat(missing(Files.readString(RELEASED))).as("removed or changed API").isEmpty();

    if (System.getProperty("updateApi") != null) {
      Files.writeString(
          RELEASED,
          ApiSignatures.ofAll().entrySet().stream()
              .map(type -> type.getKey() + "\n  " + String.join("\n  ", type.getValue()) + "\n")
              .collect(Collectors.joining("\n")));
    }
  }

  @Test
  void detectsARemovedTypeAndAChangedMember() {
    String released =
        """
        dev.eoslint.Gone

        dev.eoslint.analyzer.model.Site
          public String file()
          public long startLine()
        """;

    assertThat(missing(released))
        .containsExactly(
            "dev.eoslint.Gone", "dev.eoslint.analyzer.model.Site: public long startLine()");
  }

  private static List<String> missing(String released) {
    List<String> missing = new ArrayList<>();
    for (String block : released.split("\r?\n\r?\n", -1)) {
      List<String> lines = block.lines().map(String::strip).toList();
      String type = lines.get(0);
      try {
        List<String> current = ApiSignatures.of(Class.forName(type));
        lines.stream()
            .skip(1)
            .filter(fact -> !current.contains(fact))
            .forEach(fact -> missing.add(type + ": " + fact));
      } catch (ClassNotFoundException removed) {
        missing.add(type);
      }
    }
    return missing;
  }
}

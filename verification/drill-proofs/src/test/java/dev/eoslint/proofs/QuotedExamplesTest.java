package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The drills that the manual and the pages of rules show are those that the proofs run. */
final class QuotedExamplesTest {
  private static final Path ROOT = Path.of("../..");

  @Test
  void manualQuotesEachExample() throws IOException {
    assertThat(drillsIn(ROOT.resolve("docs/drills.md"))).hasSize(6).isEqualTo(examples());
  }

  @Test
  void manualQuotesAWholeTestClass() throws IOException {
    // The tag only places the test in a suite of this build, so the manual leaves it out.
    String source =
        Files.readString(Path.of("src/test/java/dev/eoslint/proofs/ShippingDrillTest.java"))
            .replaceAll("(?m)^(import .*\\.Tag;|@Tag\\(\"slow\"\\))\\R", "");

    assertThat(
            matches(ROOT.resolve("docs/drills.md"), "```java ShippingDrillTest.java\\R(.*?)\\R```"))
        .containsExactly(source.substring(source.indexOf("import ")).strip().stripIndent());
  }

  @Test
  void pagesOfRulesQuoteAllExamplesAndNothingElse() throws IOException {
    List<String> quoted = new ArrayList<>();
    try (Stream<Path> pages =
        Files.list(ROOT.resolve("rules/src/main/resources/dev/eoslint/rules"))) {
      for (Path page : pages.filter(Files::isRegularFile).toList()) {
        quoted.addAll(drillsIn(page));
      }
    }
    assertThat(quoted).hasSameElementsAs(examples());
  }

  private static List<String> examples() throws IOException {
    return matches(
        Path.of("src/test/java/dev/eoslint/proofs/Examples.java"), "\\(\\) \\{\\R(.*?)\\R {2}}");
  }

  private static List<String> drillsIn(Path page) throws IOException {
    return matches(page, "```java\\R(.*?)\\R```").stream()
        .filter(code -> code.contains("Drill.on("))
        .toList();
  }

  private static List<String> matches(Path file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.DOTALL)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1).stripIndent())
        .toList();
  }
}

package dev.eoslint.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.fixtures.Repository;
import dev.eoslint.fixtures.ShippedLinter;
import dev.eoslint.reports.ConsoleReport;
import dev.eoslint.reports.ConsoleStyle;
import dev.eoslint.reports.WrappingStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual quotes findings exactly as the README's first command prints them. */
final class PrintedFindingsTest {

  private static final int COLUMNS = 100;

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/findings.md"})
  void eachTextBlockIsAWholeFindingOfTheSample(String page) throws Exception {
    assertThat(Page.read(Repository.root().resolve(page)).codeBlocks())
        .filteredOn(block -> block.getInfo().equals("text"))
        .map(block -> block.getLiteral().strip())
        .isNotEmpty()
        .isSubsetOf(printedFindings());
  }

  private static List<String> printedFindings() throws Exception {
    Linter linter = ShippedLinter.INSTANCE;
    List<Path> sample = List.of(Repository.applications().resolve("orders"));
    ProjectFolders folders = ProjectFolders.of(sample);
    LintResult result =
        linter.lint(folders.request(sample, folders.settings(linter.catalogue()), List.of()));

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    OutputStream summary = OutputStream.nullOutputStream();
    new ConsoleReport(ConsoleStyle.FRAMES, Repository.root(), summary, Optional.empty())
        .write(result, new WrappingStream(out, COLUMNS));
    return List.of(out.toString(UTF_8).split("\n\n", -1));
  }
}

package dev.eoslint.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.fixtures.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Moving a page or renaming a heading breaks no link. */
final class LinksTest {

  private static final Path ROOT = Repository.root();
  private static final int ANY_DEPTH = Integer.MAX_VALUE;

  @Test
  void everyLinkLeadsToItsFileAndHeading() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Page page : allPages()) {
      for (String link : page.localLinks()) {
        if (!works(page, link)) {
          broken.add(ROOT.relativize(page.file()) + ": " + link);
        }
      }
    }

    assertThat(broken).isEmpty();
  }

  // SARIF reports hold the rule pages, which name other pages by their paths.
  @Test
  void everyPathInDocsThatAPageNamesExists() throws IOException {
    assertThat(allPages())
        .flatMap(Page::inlineCode)
        .filteredOn(code -> code.startsWith("docs/"))
        .contains("docs/drills.md")
        .allSatisfy(path -> assertThat(ROOT.resolve(path)).exists());
  }

  @Test
  void theReadmeLeadsToEveryPageThroughTheIndex() throws IOException {
    Page readme = Page.read(ROOT.resolve("README.md"));
    Page index = Page.ofGuide("README.md");

    assertThat(readme.localLinks()).map(link -> target(readme, link)).contains(index.file());
    assertThat(index.localLinks())
        .map(link -> target(index, link))
        .containsAll(
            pagesIn("docs", 2).stream()
                .map(Page::file)
                .filter(file -> !file.equals(index.file()))
                .toList());
  }

  private static boolean works(Page page, String link) {
    Path target = target(page, link);
    int hash = link.indexOf('#');
    return Files.exists(target)
        && (hash < 0 || Page.read(target).anchors().contains(link.substring(hash + 1)));
  }

  private static Path target(Page page, String link) {
    String path = link.split("#", 2)[0];
    return path.isEmpty() ? page.file() : page.file().resolveSibling(path).normalize();
  }

  private static List<Page> allPages() throws IOException {
    return Stream.of(
            pagesIn("", 1),
            pagesIn("docs", ANY_DEPTH),
            pagesIn("editors", 2),
            pagesIn("test-fixtures", 2),
            pagesIn("verification", 2),
            pagesIn("verification/benchmarks", 2),
            pagesIn("analyzer/analyzer/src/main/resources", ANY_DEPTH),
            pagesIn("analyzer/dialects/src/main/resources", ANY_DEPTH),
            pagesIn("rules/src/main/resources", ANY_DEPTH))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Page> pagesIn(String folder, int depth) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(folder), depth)) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(Page::read)
          .toList();
    }
  }
}

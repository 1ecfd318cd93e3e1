package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.source.FileKind;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each setup is installed alone, so each has its own copy of the file name patterns. */
class EditorSetupsTest {

  private static final Pattern STRING = Pattern.compile("[\"']([^\"']+)[\"']");

  @Test
  void allSetupsHaveTheSamePatterns() throws IOException {
    assertThat(strings("editors/neovim/eoslint.lua", "file_patterns = \\{(.*?)}"))
        .containsExactlyInAnyOrderElementsOf(patterns());
    assertThat(strings("editors/lsp4ij/template.json", "\"patterns\": \\[(.*?)]"))
        .containsExactlyInAnyOrderElementsOf(patterns());
  }

  @Test
  void theServerReadsFilesOfEachPattern() throws IOException {
    assertThat(patterns()).allMatch(pattern -> FileKind.of(pattern.replace("*", "-a")).isPresent());
  }

  @Test
  void eachExtensionThatTheServerReadsHasAPattern() throws IOException {
    List<String> extensions =
        strings(
            "analyzer/inputs/src/main/java/dev/eoslint/analyzer/source/FileKind.java",
            "case (\".*?)->");

    assertThat(patterns())
        .map(pattern -> pattern.substring(pattern.lastIndexOf('.') + 1))
        .containsAll(extensions);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".env",
        ".env.prod",
        "Dockerfile",
        "Dockerfile.jvm",
        "Dockerfile-native",
        "app.dockerfile",
        "Containerfile"
      })
  void aFileThatTheServerKnowsByNameHasAPattern(String name) throws IOException {
    assertThat(FileKind.of(name)).isPresent();
    assertThat(patterns())
        .anyMatch(
            glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(name)));
  }

  private static List<String> patterns() throws IOException {
    return strings("editors/vscode/src/extension.ts", "FILE_PATTERNS = \\[(.*?)]");
  }

  /** Returns the string literals within the first group of each match of {@code list}. */
  private static List<String> strings(String file, String list) throws IOException {
    List<String> found =
        Pattern.compile(list, Pattern.DOTALL)
            .matcher(Files.readString(Path.of("..", file)))
            .results()
            .flatMap(match -> STRING.matcher(match.group(1)).results())
            .map(string -> string.group(1))
            .toList();
    assertThat(found).as(file).isNotEmpty();
    return found;
  }
}

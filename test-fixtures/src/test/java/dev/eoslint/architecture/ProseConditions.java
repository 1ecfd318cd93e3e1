package dev.eoslint.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds conditions on eoslint's own sentences, which would change a result when someone rewords
 * them.
 */
final class ProseConditions {

  private static final String PROSE =
      "\\.(?:reason|description|message|basis|why|fix|remedy|assumption|consequence|predicate)\\(\\)";
  private static final String SEARCH =
      "(?:contains|startsWith|endsWith|matches|indexOf|lastIndexOf)";

  /**
   * A gap or a call step is found by its identity. Its texts may be masked, or shared by overloads.
   */
  private static final String IDENTIFYING =
      "\\.(?:reason|description|remedy)\\(\\)\\s*(?:\\.|::)equals\\b";

  /** A report may compare two messages, to print them once. */
  private static final Pattern ON_ACCESSOR =
      Pattern.compile(
          PROSE
              + "(?:\\s*\\.(?:get|strip|toLowerCase)\\([\\w.]*\\))*\\s*(?:\\.|::)(?:"
              + SEARCH
              + "\\b|equals\\w*\\(\\s*[\"A-Z])"
              + "|(?:\"|\\b[A-Z_]{2,})\\.(?:equals|indexOf)\\(\\w+"
              + PROSE
              + "|"
              + IDENTIFYING);

  /** Group 1 is a literal of several words that a text is searched for. */
  private static final Pattern ON_PHRASE =
      Pattern.compile("\\.(?:" + SEARCH + "|equals)\\(\\s*\"([^\"\\n]*[a-z] [a-z][^\"\\n]*)\"");

  private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");

  private ProseConditions() {}

  /**
   * Returns each test of a sentence's accessor, and each search for a phrase that the sources also
   * write.
   */
  static List<String> in(Map<String, String> sources) {
    String written =
        sources.values().stream()
            .map(text -> ON_PHRASE.matcher(text).replaceAll(""))
            .flatMap(text -> LITERAL.matcher(text).results())
            .map(MatchResult::group)
            .collect(Collectors.joining());
    List<String> found = new ArrayList<>();
    sources.forEach((file, text) ->
        Stream.concat(
                ON_ACCESSOR.matcher(text).results(),
                ON_PHRASE.matcher(text).results().filter(test -> written.contains(test.group(1))))
            .forEach(test -> found.add(file + ": " + test.group())));
    return found;
  }

  /** Returns the main sources of the product by path. */
  static Map<String, String> product() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (String module :
        Stream.concat(
                Layers.NAMES.stream().map("analyzer/"::concat),
                Stream.of("rules", "reports", "lsp", "cli", "maven-plugin", "gradle-plugin"))
            .toList()) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          sources.put(file.toString(), Files.readString(file));
        }
      }
    }
    return sources;
  }
}

package dev.eoslint.analyzer.library.kotlin;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells where the lines of inlined code come from. The compiler numbers them past the end of the
 * file, and describes them in a source map (JSR 45) with two strata.
 */
final class SourceMap {
  private static final Pattern FILE = Pattern.compile("(?m)^\\+ (\\d{1,6}) (.+)\\n(.+)$");

  /** First line of the input, file, number of lines, first line of the output, and step. */
  private static final Pattern LINES =
      Pattern.compile("(?m)^(\\d{1,6})#(\\d{1,6})(?:,(\\d{1,6}))?:(\\d{1,6})(?:,(\\d{1,6}))?$");

  /** The lines of the inline functions. */
  private final List<Range> definitions;

  /** The lines of their calls. */
  private final List<Range> calls;

  private record Range(String file, int input, int count, int output, int step) {
    boolean holds(int line) {
      return line >= output && line < output + (long) count * step;
    }

    int inputOf(int line) {
      return input + (line - output) / step;
    }
  }

  SourceMap(@Nullable String text) {
    String[] strata = (text == null ? "" : text).split("\\*S KotlinDebug", 2);
    this.definitions = rangesIn(strata[0]);
    this.calls = strata.length > 1 ? rangesIn(strata[1]) : List.of();
  }

  private static List<Range> rangesIn(String stratum) {
    Map<String, String> files = new HashMap<>();
    FILE.matcher(stratum)
        .results()
        .forEach(
            file -> files.put(file.group(1), Folders.beforeName(file.group(3)) + file.group(2)));
    return LINES
        .matcher(stratum)
        .results()
        .map(range ->
            new Range(
                files.getOrDefault(range.group(2), ""),
                number(range.group(1)),
                number(range.group(3)),
                number(range.group(4)),
                Math.max(1, number(range.group(5)))))
        .toList();
  }

  private static int number(@Nullable String digits) {
    return digits == null ? 1 : Integer.parseInt(digits);
  }

  /**
   * Returns the origin of a line of the class file; nothing if no line of its own file stands for
   * it.
   *
   * @param ownFile the path of the file of the top-level class. The class of a lambda that was
   *     inlined has that of the library
   */
  Optional<Origin> originOf(int line, String ownFile) {
    Optional<Range> definition =
        definitions.stream().filter(range -> range.holds(line)).findFirst();
    if (definition.isEmpty()) {
      return Optional.of(new Origin("", line, line))
          .filter(any -> definitions.isEmpty() && line > 0);
    }
    String file = definition.get().file();
    int input = definition.get().inputOf(line);
    return calls.stream()
        .filter(range -> range.holds(line) && range.file().equals(ownFile))
        .findFirst()
        .map(call -> new Origin(file, input, call.inputOf(line)))
        .or(() -> Optional.of(new Origin("", input, input)).filter(any -> file.equals(ownFile)));
  }
}

package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.config.Assignment;
import dev.eoslint.analyzer.config.Assignments;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the other lines that hold the value of a setting, in a file of any language.
 *
 * @param text the file without its comments
 */
record ValueLines(SourceText text) {

  /** The indentation, with the marks that open an item of a list. */
  private static final Pattern MARGIN = Pattern.compile("^\\s*+(?:-\\s++|\\{\\s*+)*+");

  /** A command that goes on with its next argument. */
  private static final Pattern NEXT_ARGUMENT = Pattern.compile("\\s\\\\\\s*+$");

  /**
   * Returns the text that belongs to the setting in a line, without that line: the lines indented
   * under it, or the rest of an item with a name and a value.
   */
  String around(int number) {
    String line = text.line(number);
    List<String> elsewhere =
        Assignments.in(text, number).stream()
            .map(Assignment::value)
            .filter(value -> !line.contains(value))
            .toList();
    int margin = marginOf(number);
    IntStream others;
    if (!elsewhere.isEmpty() && margin > 0) {
      others = IntStream.concat(before(number, margin), after(number, margin));
    } else {
      others = NEXT_ARGUMENT.matcher(line).find() ? IntStream.empty() : after(number, margin + 1);
    }
    return Stream.concat(elsewhere.stream(), others.mapToObj(text::line))
        .collect(Collectors.joining());
  }

  private IntStream before(int number, int margin) {
    return IntStream.iterate(
        number - 1,
        each -> each >= 1 && isIndented(each + 1, margin) && marginOf(each) >= margin,
        each -> each - 1);
  }

  private IntStream after(int number, int margin) {
    return IntStream.rangeClosed(number + 1, text.lineCount())
        .takeWhile(each -> isIndented(each, margin));
  }

  private boolean isIndented(int number, int margin) {
    String line = text.line(number);
    return line.isBlank() || line.length() - line.stripLeading().length() >= margin;
  }

  private int marginOf(int number) {
    String line = text.line(number);
    return line.length() - MARGIN.matcher(line).replaceFirst("").length();
  }
}

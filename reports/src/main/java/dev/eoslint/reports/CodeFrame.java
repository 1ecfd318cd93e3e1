package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Optional;

/**
 * The line of a finding with the line above and carets below the range. Of a range over several
 * lines the part in its first line is marked.
 */
final class CodeFrame {

  /** The most UTF-16 code units of a line that are shown. */
  private static final int LONGEST_LINE = 140;

  /** How much of a longer line is shown in front of the range. */
  private static final int CONTEXT = 40;

  private static final String CUT = "…";

  private final Excerpt text;
  private final Site site;

  CodeFrame(Excerpt text, Site site) {
    this.text = text;
    this.site = site;
  }

  /**
   * Returns two to four lines, each with a final line feed; nothing when there is nothing there.
   *
   * @param severity gives the carets their colour
   */
  String print(Palette palette, Severity severity) {
    String line = text.line(site.startLine());
    if (line.isBlank()) {
      return "";
    }
    int start = Math.min(site.startColumn() - 1, line.length());
    int from = firstShown(line);
    int to = boundary(line, from + LONGEST_LINE);
    int end = Math.min(Math.max(endIn(line), start), to);

    String head = from > 0 ? CUT : "";
    String tail = to < line.length() ? CUT : "";
    String carets = palette.severity(severity, carets(line.substring(start, end)));
    return above(palette)
        + row(palette, number(site.startLine()), head + line.substring(from, to) + tail)
        + palette.guide(margin(""))
        + blanks(head + line.substring(from, start))
        + carets
        + "\n"
        + valueBelow().map(value -> row(palette, number(site.startLine() + 1), value)).orElse("");
  }

  /** Returns the line without its indentation, followed by a value that stands below it. */
  String code() {
    String line = text.line(site.startLine());
    int from = firstShown(line);
    int to = boundary(line, from + LONGEST_LINE);
    return (from > 0 ? CUT : "")
        + Printable.sourceLine(line.substring(from, to)).strip()
        + (to < line.length() ? CUT : "")
        + valueBelow().map(value -> " " + Printable.sourceLine(value).strip()).orElse("");
  }

  /** Returns the next line of a configuration file, which an excerpt has only for its value. */
  private Optional<String> valueBelow() {
    return Optional.of(text.line(site.startLine() + 1))
        .filter(line -> !site.isInCode() && !line.isBlank() && line.length() <= LONGEST_LINE);
  }

  private int firstShown(String line) {
    return line.length() <= LONGEST_LINE
        ? 0
        : boundary(line, Math.min(site.startColumn() - 1, line.length()) - CONTEXT);
  }

  private String above(Palette palette) {
    String line = text.line(site.startLine() - 1);
    boolean worthwhile = !line.isBlank() && line.length() <= LONGEST_LINE;
    return worthwhile ? row(palette, number(site.startLine() - 1), line) : "";
  }

  private String row(Palette palette, String number, String line) {
    return palette.guide(margin(number)) + Printable.sourceLine(line) + "\n";
  }

  private String margin(String number) {
    int last = site.startLine() + (valueBelow().isPresent() ? 1 : 0);
    String blanks = " ".repeat(number(last).length() - number.length());
    return "  " + blanks + number + " | ";
  }

  private static String number(int line) {
    return Integer.toString(line);
  }

  private int endIn(String line) {
    return site.endLine() == site.startLine()
        ? Math.min(site.endColumn() - 1, line.length())
        : line.stripTrailing().length();
  }

  private static String carets(String range) {
    return "^".repeat(Math.max(1, DisplayWidth.of(range)));
  }

  /** Returns white space that is as wide as {@code prefix}, whatever the width of a tab. */
  private static String blanks(String prefix) {
    StringBuilder blanks = new StringBuilder();
    prefix
        .codePoints()
        .forEach(character ->
            blanks.append(character == '\t' ? "\t" : " ".repeat(DisplayWidth.of(character))));
    return blanks.toString();
  }

  /** Returns {@code index} brought into {@code line} and off the middle of a surrogate pair. */
  private static int boundary(String line, int index) {
    int inside = Math.min(Math.max(index, 0), line.length());
    boolean splitsPair =
        inside > 0
            && inside < line.length()
            && Character.isSurrogatePair(line.charAt(inside - 1), line.charAt(inside));
    return splitsPair ? inside - 1 : inside;
  }
}

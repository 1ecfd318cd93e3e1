package dev.eoslint.reports;

import dev.eoslint.analyzer.rule.FixDetails;
import java.util.List;

/** Prints the code of a fix as it is, except for what a terminal or CI server would obey. */
public final class FixCode {

  /** The indentation of code in a log, which no other line of a message has. */
  public static final String INDENT = "    ";

  private FixCode() {}

  /** Returns a Markdown block whose fence the code cannot close. */
  public static String fenced(FixDetails.Snippet snippet) {
    String fence = "`".repeat(Math.max(3, MarkdownText.mostBackticks(snippet.text()) + 1));
    return fence + snippet.language() + "\n" + Printable.lines(snippet.text()) + "\n" + fence;
  }

  /** Returns the lines for a console, which wraps no line with this indentation. */
  static List<String> indented(FixDetails.Snippet snippet) {
    return Printable.lines(snippet.text()).lines().map(INDENT::concat).toList();
  }
}

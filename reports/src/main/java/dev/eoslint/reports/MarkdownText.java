package dev.eoslint.reports;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps text literal in Markdown. Backslashes are not enough: GitHub and GitLab turn addresses,
 * issue numbers and mentions such as <code>&#64;Transactional</code> into links everywhere but in
 * code.
 */
final class MarkdownText {

  private static final Pattern WORD = Pattern.compile("[^ ]+");
  private static final Pattern PLAIN = Pattern.compile("\\(?(?:[\\p{L}'-]*+|\\d{1,6}+)\\)?");
  private static final Pattern OPENS_BLOCK = Pattern.compile("[ -]|\\d+[.)]");
  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final String PUNCTUATION = ".,;:";

  private MarkdownText() {}

  /** Returns text for the middle of a line, with all but plain words and numbers set as code. */
  static String prose(String text) {
    return new CodePhrases(Printable.oneLine(text), MarkdownText::isPlain)
        .split().stream().map(MarkdownText::markedInAside).collect(Collectors.joining(" "));
  }

  /** Like {@link #prose}, with a span for each word, as the format of committed maps has it. */
  static String wordByWord(String text) {
    return WORD.matcher(Printable.oneLine(text))
        .replaceAll(word -> Matcher.quoteReplacement(marked(word.group())));
  }

  /** Returns text for the start of a list item, where a dash or a number would open a block. */
  static String startOfItem(String text) {
    return OPENS_BLOCK.matcher(Printable.oneLine(text)).lookingAt() ? code(text) : prose(text);
  }

  static String code(String text) {
    int longestRun = mostBackticks(text);
    String fence = "`".repeat(longestRun + 1);
    String padding = longestRun > 0 ? " " : "";
    return fence + padding + Printable.oneLine(text) + padding + fence;
  }

  /** Returns the length of the longest run of backticks. */
  static int mostBackticks(String text) {
    return BACKTICKS
        .matcher(text)
        .results()
        .mapToInt(run -> run.end() - run.start())
        .max()
        .orElse(0);
  }

  private static boolean isPlain(String word) {
    return PLAIN.matcher(withoutPunctuation(word)).matches();
  }

  /** The parentheses of an aside belong to the sentence. */
  private static String markedInAside(String piece) {
    String bare = withoutPunctuation(piece);
    int open = bare.chars().map(each -> each == '(' ? 1 : each == ')' ? -1 : 0).sum();
    int start = open > 0 && bare.startsWith("(") ? 1 : 0;
    int end =
        open < 0 && bare.endsWith(")") && !bare.contains(" ") ? bare.length() - 1 : piece.length();
    return piece.substring(0, start) + marked(piece.substring(start, end)) + piece.substring(end);
  }

  private static String marked(String piece) {
    String bare = withoutPunctuation(piece);
    return isPlain(piece) ? piece : code(bare) + piece.substring(bare.length());
  }

  private static String withoutPunctuation(String piece) {
    int last = piece.length() - 1;
    return last < 0 || PUNCTUATION.indexOf(piece.charAt(last)) < 0
        ? piece
        : piece.substring(0, last);
  }
}

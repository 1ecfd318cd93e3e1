package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The source lines of a finding, as far as a report may show them.
 *
 * <p>In code, comments are left out, and literals are shown without their {@link LiteralSecrets}.
 * In other files everything is data, which is masked unless the finding quotes it or it belongs to
 * one of the {@link PublicSettings}, and the lines around the finding are left out. The {@link
 * MainSettingWords} are shown in both. Masking keeps every column in place.
 *
 * @param firstLine the 1-based number of the first line
 * @param lines the masked lines, without line ends
 */
record Excerpt(int firstLine, List<String> lines) {

  private static final Pattern TOKEN = Pattern.compile("(?:\\$\\{[\\w.-]++:|[^\\s=:,\"'])++");
  private static final Pattern LEADING_KEY =
      Pattern.compile("[\"']?([\\w.\\[\\]-]++)[\"']? *+[=:]");
  private static final Pattern KEY_BEFORE_SITE =
      Pattern.compile("[\\s-]*+" + LEADING_KEY + "[\\s\"']*+");
  private static final Pattern SYNTAX =
      Pattern.compile("eoslint|ignore[a-z-]*+\\[[a-z-]*+]?|#|[-{}\\[\\]\\\\]");

  /** How many characters before a literal are searched for its key. */
  private static final int LEAD = 200;

  /** Takes the comments and literals of the whole text, which its findings share. */
  static Excerpt of(SourceText text, List<FreeText> freeText, Finding finding) {
    Set<String> quoted =
        Stream.concat(
                TOKEN.matcher(finding.message()).results(), TOKEN.matcher(finding.why()).results())
            .map(MatchResult::group)
            .collect(Collectors.toSet());
    Site site = finding.site();
    if (site.startLine() > text.lineCount()) {
      return new Excerpt(site.startLine(), List.of());
    }
    return site.isInCode() ? ofJava(text, freeText, site, quoted) : ofData(text, site, quoted);
  }

  int lastLine() {
    return firstLine + lines.size() - 1;
  }

  /** Returns a line by its number in the file; empty if it is not part of the excerpt. */
  String line(int number) {
    return number < firstLine || number > lastLine() ? "" : lines.get(number - firstLine);
  }

  private static Excerpt ofJava(
      SourceText text, List<FreeText> freeText, Site site, Set<String> quoted) {
    int first = Math.max(site.startLine() - 1, 1);
    int last = Math.min(site.endLine() + 1, text.lineCount());
    int from = text.offset(first, 1);
    int to = text.offset(last, 1) + text.line(last).length();
    Window shown = new Window(text.content(), from, to);
    LiteralSecrets secrets = new LiteralSecrets(text.content(), freeText);
    for (FreeText whole : freeText) {
      if (whole.end() <= from || whole.start() >= to) {
        continue;
      }
      FreeText data = new FreeText(whole.start(), Math.min(whole.end(), to), whole.opener());
      if (!data.isComment()) {
        maskLiteral(shown, whole, text, site, quoted, secrets);
      } else if (text.site(data.start(), data.end()).contains(site)) {
        // The finding is about a suppression comment.
        TOKEN
            .matcher(text.content())
            .region(data.start() + data.opener().length(), data.end())
            .results()
            .filter(token -> !quoted.contains(token.group()) && !isSyntax(token))
            .forEach(token -> shown.mask(token.start(), token.end(), '*'));
      } else {
        shown.mask(data.start(), data.end(), ' ');
      }
    }
    return new Excerpt(first, shown.text().lines().map(String::stripTrailing).toList());
  }

  private static void maskLiteral(
      Window shown,
      FreeText literal,
      SourceText text,
      Site site,
      Set<String> quoted,
      LiteralSecrets secrets) {
    String source = text.content();
    int start = literal.start() + literal.opener().length();
    int closer = literal.end() - literal.opener().length();
    int end =
        closer >= start && source.startsWith(literal.opener(), closer) ? closer : literal.end();
    String value = source.substring(start, end);
    boolean isQuoted = quoted.contains(value) && site.contains(text.site(start, end));
    if (!isQuoted && !PublicSettings.isKey(value) && !PublicSettings.isValue(source, start, end)) {
      secrets.in(literal, value).stream()
          .map(index -> start + index)
          .forEach(index -> shown.mask(index, index + 1, '*'));
      int from = Math.max(start - LEAD, 0);
      MainSettingWords.in(source.substring(from, end)).stream()
          .map(index -> from + index)
          .filter(index -> index >= start)
          .forEach(shown::reveal);
    }
  }

  private static Excerpt ofData(SourceText text, Site site, Set<String> quoted) {
    String line = text.line(site.startLine());
    int start = Math.min(site.startColumn() - 1, line.length());
    int end = site.endLine() == site.startLine() ? site.endColumn() - 1 : line.length();
    int key = keyOffset(line, start);
    int comment = line.indexOf(" #", end);
    Window shown = new Window(line, 0, comment < 0 ? line.length() : comment);

    boolean isOfAutoCommit = quoted.stream().anyMatch(MainSettingWords::isAutoCommit);
    Matcher token = TOKEN.matcher(line);
    int previous = -1;
    while (token.find()) {
      boolean isPublic =
          token.start() == key
              || isSyntax(token)
              // The reported variable may have any name, and feed auto-commit.
              || (isOfAutoCommit
                  && key >= 0
                  && previous == key
                  && MainSettingWords.isBoolean(token.group()))
              || (token.start() >= start
                  && token.start() < end
                  && (quoted.contains(token.group())
                      || PublicSettings.isValue(line, token.start(), token.end())));
      if (!isPublic) {
        shown.mask(token.start(), token.end(), '*');
      }
      previous = token.start();
    }
    MainSettingWords.in(line).stream().forEach(shown::reveal);
    String next = site.startLine() < text.lineCount() ? text.line(site.startLine() + 1) : "";
    return new Excerpt(
        site.startLine(),
        MainSettingWords.hasValueIn(line, next)
            ? List.of(shown.text(), next)
            : List.of(shown.text()));
  }

  private static boolean isSyntax(MatchResult token) {
    return SYNTAX.matcher(token.group()).matches();
  }

  /**
   * Returns where the key of the reported entry starts, or -1. A site is the entry or its value.
   */
  private static int keyOffset(String line, int siteStart) {
    Matcher before = KEY_BEFORE_SITE.matcher(line).region(0, siteStart);
    if (before.matches()) {
      return before.start(1);
    }
    Matcher inside = LEADING_KEY.matcher(line).region(siteStart, line.length());
    return inside.lookingAt() ? inside.start(1) : -1;
  }

  /** The part of a text that is shown. Offsets are those of the whole text. */
  private static final class Window {
    private final String text;
    private final int from;
    private final char[] shown;

    Window(String text, int from, int to) {
      this.text = text;
      this.from = from;
      this.shown = text.substring(from, to).toCharArray();
    }

    /** A text block or comment can reach beyond the window on either side. */
    void mask(int start, int end, char mask) {
      for (int index = Math.max(start - from, 0);
          index < Math.min(end - from, shown.length);
          index++) {
        if (shown[index] != '\n' && shown[index] != '\r') {
          shown[index] = mask;
        }
      }
    }

    void reveal(int index) {
      if (index >= from && index - from < shown.length) {
        shown[index - from] = text.charAt(index);
      }
    }

    String text() {
      return new String(shown);
    }
  }
}

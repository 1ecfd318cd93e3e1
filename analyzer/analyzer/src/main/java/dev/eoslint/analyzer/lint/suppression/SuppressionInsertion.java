package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A comment line that suppresses a finding.
 *
 * @param line the 1-based line before which it goes
 * @param beforeReason the indentation and the comment up to the reason
 * @param afterReason the rest of the comment and the line end
 */
public record SuppressionInsertion(int line, String beforeReason, String afterReason) {

  /** How far above a finding the multi-line value that holds it may start. */
  private static final int MAXIMUM_LINES_ABOVE = 200;

  private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");

  /**
   * Returns the nearest place where a comment takes effect: above the finding, or above the entry
   * whose value spans its line. Needs a deep stack.
   *
   * @param text the file of the finding
   * @return empty if the language has no suppressions, or no line can take one
   */
  public static Optional<SuppressionInsertion> of(Finding finding, SourceText text) {
    return of(finding.rule(), finding.site().startLine(), text);
  }

  /**
   * Like {@link #of(Finding, SourceText)}, for a finding that starts on the 1-based line {@code
   * own}.
   */
  public static Optional<SuppressionInsertion> of(String rule, int own, SourceText text) {
    return FileKind.of(text.path())
        .flatMap(kind ->
            IntStream.iterate(own, line -> line >= 1, line -> line - 1)
                .limit(hasMultiLineEntries(kind) ? MAXIMUM_LINES_ABOVE : 1)
                .mapToObj(line -> above(line, rule, kind, text))
                .flatMap(Optional::stream)
                .filter(insertion -> insertion.suppresses(own, kind, text))
                .findFirst());
  }

  /** Returns a comment {@linkplain Suppression#isAtTop at the top} of a file that can have one. */
  public static Optional<SuppressionInsertion> atTop(String rule, SourceText text) {
    int line = text.line(1).startsWith("<?xml") || text.line(1).startsWith("#!") ? 2 : 1;
    return FileKind.of(text.path())
        .filter(any -> line <= text.lineCount())
        .flatMap(kind ->
            above(line, rule, kind, text)
                .filter(insertion ->
                    SuppressionReader.in(kind, insertion.applyTo(text, "reason")).stream()
                        .anyMatch(Suppression::isAtTop)));
  }

  /** Returns {@code text} with the comment in it. */
  public SourceText applyTo(SourceText text, String reason) {
    return new SourceText(
        text.path(),
        new StringBuilder(text.content())
            .insert(text.offset(line, 1), beforeReason + reason + afterReason)
            .toString());
  }

  private static boolean hasMultiLineEntries(FileKind kind) {
    return kind == FileKind.YAML || kind == FileKind.PROPERTIES;
  }

  private static Optional<SuppressionInsertion> above(
      int line, String rule, FileKind kind, SourceText text) {
    String code = text.line(line);
    String indentation = code.substring(0, code.length() - code.stripLeading().length());
    Matcher lineEnd = LINE_END.matcher(text.content());
    String end = (kind == FileKind.XML ? " -->" : "") + (lineEnd.find() ? lineEnd.group() : "\n");
    return leader(kind, text.path(), text.line(line - 1))
        .map(leader -> "%s%s eoslint:ignore[%s] ".formatted(indentation, leader, rule))
        .map(start -> new SuppressionInsertion(line, start, end));
  }

  private static Optional<String> leader(FileKind kind, String path, String previousLine) {
    return switch (kind) {
      case JAVA, OTHER_JVM_SOURCE -> Optional.of("//");
      case XML -> Optional.of("<!--");
      case SQL, LUA -> Optional.of("--");
      case YAML, HOCON, DOTENV -> Optional.of("#");
      // Spring Boot forbids a comment with the same leader next to a document separator.
      case PROPERTIES -> Optional.of(previousLine.startsWith("#---") ? "!" : "#");
      // A comment would end the command that the previous line continues, except in a Dockerfile.
      case SHELL ->
          previousLine.endsWith("\\") && !FileKind.isDockerfile(path)
              ? Optional.empty()
              : Optional.of("#");
      case JSON, GRADLE, MESSAGE_SCHEMA, OTHER_TEXT -> Optional.empty();
    };
  }

  /** The comment goes above the finding, so it has to reach the line after the finding's. */
  private boolean suppresses(int own, FileKind kind, SourceText text) {
    int moved = own + 1;
    return SuppressionReader.in(kind, applyTo(text, "reason")).stream()
        .filter(suppression -> suppression.site().startLine() == line)
        .map(Suppression::scope)
        .anyMatch(scope -> scope.startLine() <= moved && moved <= scope.endLine());
  }
}

package dev.eoslint.analyzer.lint.suppression;

import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A comment in any language.
 *
 * @param text the text that it stands in
 * @param start offset of its first character, which belongs to its marker
 * @param end offset after its last character
 */
public record Comment(SourceText text, int start, int end) {

  /** Returns the comments of a Java file by the offsets at which they start, in order. */
  public static Map<Integer, Comment> inJava(SourceText text) {
    Map<Integer, Comment> comments = new LinkedHashMap<>();
    Tokens.of(text)
        .comments()
        .forEach(span -> comments.put(span.start(), new Comment(text, span.start(), span.end())));
    return comments;
  }

  /** Like {@link #inJava}, for Kotlin. */
  public static Map<Integer, Comment> inKotlin(KotlinText file) {
    Map<Integer, Comment> comments = new LinkedHashMap<>();
    file.comments()
        .forEach((start, end) -> comments.put(start, new Comment(file.text(), start, end)));
    return comments;
  }

  /** Returns the words of the comment after an annotation on its line, which are its reason. */
  static String reasonBeside(Site annotation, Collection<Comment> comments) {
    return comments.stream()
        .filter(comment ->
            comment.line() == annotation.endLine()
                && comment.text().columnOf(comment.start()) >= annotation.endColumn())
        .filter(comment -> SuppressionComment.of(comment, annotation).isEmpty())
        .map(comment -> comment.content().replaceAll("^/[/*]+|\\*/$", "").strip())
        .findFirst()
        .orElse("");
  }

  /** Returns the 1-based line of its first character. */
  public int line() {
    return text.lineOf(start);
  }

  /** Returns the 1-based line of its last character. */
  int lastLine() {
    return text.lineOf(Math.max(start, end - 1));
  }

  /** Returns the comment with its markers. */
  public String content() {
    return text.content().substring(start, end);
  }

  /** Returns whether something stands before it on its line. */
  public boolean isTrailing() {
    return !text.line(line()).substring(0, text.columnOf(start) - 1).isBlank();
  }

  /** Returns the offset of the first code behind it, given all comments of its file. */
  public int nextCode(Map<Integer, Comment> comments) {
    String content = text.content();
    int offset = end;
    while (offset < content.length()
        && (comments.containsKey(offset) || Character.isWhitespace(content.charAt(offset)))) {
      Comment next = comments.get(offset);
      offset = next == null ? offset + 1 : next.end();
    }
    return offset;
  }
}

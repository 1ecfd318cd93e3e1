package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Position;
import com.github.javaparser.Range;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * What the parser gets to see of a file, and the way from places in it back to the file.
 *
 * <p>The parser spends as much on a blank or a character of a comment as on one of code.
 */
final class Excerpt {

  private final SourceText file;
  private final SourceText text;
  private final IntUnaryOperator offsetInFile;

  private Excerpt(SourceText file, SourceText text, IntUnaryOperator offsetInFile) {
    this.file = file;
    this.text = text;
    this.offsetInFile = offsetInFile;
  }

  /** Returns a file as it is written. */
  static Excerpt verbatim(SourceText file) {
    return new Excerpt(file, file, offset -> offset);
  }

  /**
   * Returns tokens with one blank wherever anything stands between them.
   *
   * @param first the number of the first token
   * @param emptied blocks of which only the braces are kept, in order
   */
  static Excerpt of(Tokens tokens, int first, List<Span> emptied) {
    Builder builder = new Builder(tokens);
    int token = first;
    for (Span block : emptied) {
      while (tokens.start(token) <= block.start()) {
        builder.add(token++);
      }
      while (tokens.end(token) < block.end()) {
        token++;
      }
    }
    while (token < tokens.count()) {
      builder.add(token++);
    }
    return builder.build();
  }

  SourceText file() {
    return file;
  }

  String text() {
    return text.content();
  }

  /** The parser counts the last character in; a span ends after it. */
  Span span(Range range) {
    int start = offset(range.begin);
    int end = Math.min(offset(range.end) + 1, file.content().length());
    return new Span(start, Math.max(start, end));
  }

  Site site(Range range) {
    Span span = span(range);
    return file.site(span.start(), span.end());
  }

  private int offset(Position position) {
    return offsetInFile.applyAsInt(text.offset(position.line, position.column));
  }

  private static final class Builder {

    private final Tokens tokens;
    private final char[] text;
    private final int[] offsets;
    private int length;

    Builder(Tokens tokens) {
      this.tokens = tokens;
      this.text =
          new char[tokens.count() == 0 ? 0 : tokens.end(tokens.count() - 1) - tokens.start(0)];
      this.offsets = new int[text.length + 1];
    }

    void add(int token) {
      int start = tokens.start(token);
      int end = tokens.end(token);
      if (length > 0 && offsets[length] < start) {
        text[length++] = ' ';
      }
      tokens.source().content().getChars(start, end, text, length);
      for (int offset = start; offset < end; offset++) {
        offsets[length++] = offset;
      }
      offsets[length] = end;
    }

    Excerpt build() {
      SourceText file = tokens.source();
      return new Excerpt(
          file,
          new SourceText(file.path(), new String(text, 0, length)),
          offset -> offsets[offset]);
    }
  }
}

package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Position;
import com.github.javaparser.Range;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.sketch.Fragment;
import dev.eoslint.analyzer.frontend.java.sketch.UndeclaredField;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;

/**
 * The text that JavaParser gets for a part of a file, with the mapping back to file positions.
 *
 * <p>Comments and indentation are dropped, since they cost the parser as much as code, and Unicode
 * escapes are translated.
 */
final class Excerpt {
  static final String FRAGMENT_CLASS = "$Fragment";

  private final SourceText file;
  private final SourceText text;
  private final IntUnaryOperator startInFile;
  private final IntUnaryOperator endInFile;
  private final List<Integer> arrowBlocks;
  private final int tokenCount;

  private Excerpt(Tokens tokens) {
    file = tokens.source();
    text = file;
    startInFile = offset -> offset;
    endInFile = offset -> Math.min(offset + 1, file.content().length());
    arrowBlocks = List.of();
    tokenCount = tokens.count();
  }

  private Excerpt(Builder built) {
    file = built.tokens.source();
    text = new SourceText(file.path(), built.text.toString());
    startInFile = offset -> built.tokens.start(built.tokenAt[offset]);
    endInFile = offset -> built.tokens.end(built.tokenAt[offset]);
    arrowBlocks = List.copyOf(built.arrowBlocks);
    tokenCount = built.tokenCount;
  }

  /** Returns a file as it is written. */
  static Excerpt verbatim(Tokens tokens) {
    return new Excerpt(tokens);
  }

  /**
   * Returns the tokens from {@code first} to before {@code end}.
   *
   * @param emptied blocks of which only the braces are kept, like those after an arrow
   */
  static Excerpt of(Tokens tokens, int first, int end, Set<Span> emptied) {
    Set<Integer> emptiedStarts = new HashSet<>();
    emptied.forEach(block -> emptiedStarts.add(block.start()));
    Builder builder = new Builder(tokens);
    builder.addAll(first, end, emptiedStarts);
    return new Excerpt(builder);
  }

  /** Returns a fragment as a class. What is added to it has the position of the nearest token. */
  static Excerpt of(Tokens tokens, Preamble preamble, Fragment fragment) {
    Builder builder = new Builder(tokens);
    builder.insert("class " + FRAGMENT_CLASS + "{", preamble.end());
    for (UndeclaredField field : UndeclaredField.in(fragment, tokens, preamble)) {
      builder.insert(field.type() + " " + field.name() + ";", field.token());
    }
    for (Fragment.Part member : fragment.members()) {
      // A private method would be dead code, as its callers were not pasted.
      int first = member.first() + (tokens.is(member.first(), "private") ? 1 : 0);
      builder.addAll(first, member.last() + 1, Set.of());
    }
    List<Fragment.Part> statements = fragment.statements();
    if (!statements.isEmpty()) {
      builder.insert(" void main() throws Exception {", statements.get(0).first());
      statements.forEach(part -> builder.addAll(part.first(), part.last() + 1, Set.of()));
      builder.insert("}", statements.get(statements.size() - 1).last());
    }
    builder.insert("}", tokens.count() - 1);
    return new Excerpt(builder);
  }

  static Excerpt ofBlock(Tokens tokens, int opening) {
    return of(tokens, opening, tokens.partner(opening, '}') + 1, Set.of());
  }

  SourceText file() {
    return file;
  }

  String text() {
    return text.content();
  }

  int tokenCount() {
    return tokenCount;
  }

  /** Returns the opening tokens of the lambda and case blocks that were left empty. */
  List<Integer> arrowBlocks() {
    return arrowBlocks;
  }

  /** A range includes its last character; a span ends after it. */
  Span span(Range range) {
    int start = startInFile.applyAsInt(offset(range.begin));
    return new Span(start, Math.max(start, endInFile.applyAsInt(offset(range.end))));
  }

  Site site(Range range) {
    Span span = span(range);
    return file.site(span.start(), span.end());
  }

  private int offset(Position position) {
    return text.offset(position.line, position.column);
  }

  private static final class Builder {
    private final Tokens tokens;
    private final LocalEnums enums;
    private final StringBuilder text = new StringBuilder();
    private final List<Integer> arrowBlocks = new ArrayList<>();

    /** The token of each character of the text, and of its end. */
    private int[] tokenAt = new int[256];

    private int tokenCount;

    Builder(Tokens tokens) {
      this.tokens = tokens;
      this.enums = new LocalEnums(tokens);
    }

    void addAll(int first, int end, Set<Integer> emptiedStarts) {
      int token = first;
      while (token < end) {
        add(token);
        boolean opensBlock = token > first && tokens.kind(token) == '{';
        if (opensBlock && emptiedStarts.contains(tokens.start(token))) {
          token = tokens.partner(token, '}');
        } else if (opensBlock && tokens.endsArrow(token - 1)) {
          arrowBlocks.add(token);
          token = tokens.partner(token, '}');
        } else {
          token++;
        }
      }
    }

    private void add(int token) {
      if (tokenCount++ > 0 && token > 0 && tokens.end(token - 1) < tokens.start(token)) {
        insert(" ", token);
      }
      insert(enums.wrap(token), token);
    }

    void insert(String code, int token) {
      int start = text.length();
      text.append(code);
      if (tokenAt.length <= text.length()) {
        tokenAt = Arrays.copyOf(tokenAt, 2 * text.length());
      }
      Arrays.fill(tokenAt, start, text.length() + 1, token);
    }
  }
}

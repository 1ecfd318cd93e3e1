package dev.eoslint.analyzer.frontend.java.parse;

import com.github.javaparser.Position;
import com.github.javaparser.Range;
import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.frontend.java.sketch.Fragment;
import dev.eoslint.analyzer.frontend.java.sketch.UndeclaredField;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The text that JavaParser gets for some tokens, with the mapping back to file positions.
 *
 * <p>Comments and indentation are dropped, since they cost the parser as much as code, and Unicode
 * escapes are translated.
 */
final class Excerpt {
  static final String FRAGMENT_CLASS = "$Fragment";

  private final Tokens tokens;
  private final SourceText text;
  private final int[] tokenAt;
  private final List<Integer> emptied;
  private final int tokenCount;

  private Excerpt(Builder built) {
    tokens = built.tokens;
    text = new SourceText(file().path(), built.text.toString());
    tokenAt = built.tokenAt;
    emptied = List.copyOf(built.emptied);
    tokenCount = built.tokenCount;
  }

  /**
   * Returns the tokens from {@code first} to before {@code end}.
   *
   * @param blocks the opening tokens of blocks of which only the braces are kept
   */
  static Excerpt of(Tokens tokens, int first, int end, Set<Integer> blocks) {
    Builder builder = new Builder(tokens, blocks);
    builder.addAll(first, end);
    return new Excerpt(builder);
  }

  /** Returns a fragment as a class. What is added to it has the position of the nearest token. */
  static Excerpt of(Tokens tokens, Preamble preamble, Fragment fragment, Set<Integer> blocks) {
    Builder builder = new Builder(tokens, blocks);
    builder.insert("class " + FRAGMENT_CLASS + "{", preamble.end());
    for (UndeclaredField field : UndeclaredField.in(fragment, tokens, preamble)) {
      builder.insert(field.type() + " " + field.name() + ";", field.token());
    }
    for (Fragment.Part member : fragment.members()) {
      // A private method would be dead code, as its callers were not pasted.
      int first = member.first() + (tokens.is(member.first(), "private") ? 1 : 0);
      builder.addAll(first, member.last() + 1);
    }
    List<Fragment.Part> statements = fragment.statements();
    if (!statements.isEmpty()) {
      builder.insert(" void main() throws Exception {", statements.get(0).first());
      statements.forEach(part -> builder.addAll(part.first(), part.last() + 1));
      builder.insert("}", statements.get(statements.size() - 1).last());
    }
    builder.insert("}", tokens.count() - 1);
    return new Excerpt(builder);
  }

  SourceText file() {
    return tokens.source();
  }

  String text() {
    return text.content();
  }

  int tokenCount() {
    return tokenCount;
  }

  /** Returns the opening tokens of the blocks that were left empty. */
  List<Integer> emptied() {
    return emptied;
  }

  /** Returns the token of the file at a position of the text. */
  int tokenAt(Position position) {
    return tokenAt[text.offset(position.line, position.column)];
  }

  Site site(Range range) {
    int start = tokens.start(tokenAt(range.begin));
    return file().site(start, Math.max(start, tokens.end(tokenAt(range.end))));
  }

  private static final class Builder {
    private final Tokens tokens;
    private final LocalEnums enums;
    private final StringBuilder text = new StringBuilder();
    private final Set<Integer> blocks;
    private final List<Integer> emptied = new ArrayList<>();

    /** The token of each character of the text, and of its end. */
    private int[] tokenAt = new int[256];

    private int tokenCount;

    Builder(Tokens tokens, Set<Integer> blocks) {
      this.tokens = tokens;
      this.blocks = blocks;
      this.enums = new LocalEnums(tokens);
    }

    void addAll(int first, int end) {
      int token = first;
      while (token < end) {
        add(token);
        if (token > first && tokens.kind(token) == '{' && blocks.contains(token)) {
          emptied.add(token);
          token = Math.max(token + 1, tokens.partner(token, '}'));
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

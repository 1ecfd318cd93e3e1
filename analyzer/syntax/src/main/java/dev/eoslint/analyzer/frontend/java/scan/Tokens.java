package dev.eoslint.analyzer.frontend.java.scan;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The words, literals and symbols of Java text, numbered from 0. A number is a word, and each
 * character of an operator is a symbol of its own.
 */
public final class Tokens {

  /** The kind of keywords, names and numbers; that of a symbol is its character. */
  static final char WORD = 'w';

  /** The kind of strings, text blocks and characters. */
  static final char LITERAL = 'l';

  /** The kind of what lies before the first token and behind the last one. */
  static final char NONE = 'n';

  private static final int FIRST_CAPACITY = 256;

  private final SourceText source;
  private final UnicodeEscapes.Translation code;
  private final List<Span> comments = new ArrayList<>();
  private Optional<Site> unclosed = Optional.empty();
  private char[] kinds = new char[FIRST_CAPACITY];
  private int[] starts = new int[FIRST_CAPACITY];
  private int[] ends = new int[FIRST_CAPACITY];
  private int count;

  private Tokens(SourceText source, Span part) {
    this.code = UnicodeEscapes.translate(source.content(), part);
    this.source = source;
  }

  /** Returns the tokens of any text, in time linear in its length. */
  public static Tokens of(SourceText source) {
    return of(source, new Span(0, source.content().length()));
  }

  /** Returns the tokens of a part of a text that begins outside of comments and literals. */
  public static Tokens of(SourceText source, Span part) {
    Tokens tokens = new Tokens(source, part);
    new Lexer(tokens, tokens.code.text()).read();
    return tokens;
  }

  /** Returns the whole text, in which offsets are counted. */
  public SourceText source() {
    return source;
  }

  /** Returns how many tokens there are. */
  public int count() {
    return count;
  }

  /** Returns the 0-based offset of the first character of a token. */
  public int start(int token) {
    return inFile(starts[token]);
  }

  /** Returns the offset behind the last character of a token. */
  public int end(int token) {
    return inFile(ends[token]);
  }

  private int inFile(int offset) {
    return code.offsetInFile().applyAsInt(offset);
  }

  /** Returns whether a token is the second character of {@code ->}. */
  public boolean endsArrow(int token) {
    return kind(token) == '>' && code.text().startsWith("->", starts[token] - 1);
  }

  /** Returns whether one of {@code words} stands outside of comments and literals. */
  public boolean containOneOf(Set<String> words) {
    for (int token = 0; token < count; token++) {
      if (kinds[token] == WORD && words.contains(text(token))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the character of a symbol, and a letter for any other token. */
  public char kind(int token) {
    return token >= 0 && token < count ? kinds[token] : NONE;
  }

  /** Returns a token with its Unicode escapes translated. */
  public String text(int token) {
    return code.text().substring(starts[token], ends[token]);
  }

  /** Returns whether a token is a keyword, name or number. */
  public boolean isWord(int token) {
    return kind(token) == WORD;
  }

  /** Returns whether a token is the keyword before the name of a new type. */
  public boolean declaresType(int token) {
    if (!isWord(token + 1) || kind(token - 1) == '.') {
      return false;
    }
    char afterName = kind(token + 2);
    return is(token, "class")
        || is(token, "interface")
        || is(token, "enum")
        || (is(token, "record") && (afterName == '(' || afterName == '<'));
  }

  /** Returns whether a token is the given keyword or identifier. */
  public boolean is(int token, String word) {
    return kind(token) == WORD
        && ends[token] - starts[token] == word.length()
        && code.text().startsWith(word, starts[token]);
  }

  /** Returns the token that closes the one at {@code opening}, or else the last one. */
  public int partner(int opening, char closing) {
    char kind = kinds[opening];
    int depth = 0;
    for (int token = opening; token < count; token++) {
      if (kinds[token] == kind) {
        depth++;
      } else if (kinds[token] == closing && --depth == 0) {
        return token;
      }
    }
    return count - 1;
  }

  /** Returns the comments in order, with their delimiters but without a final line end. */
  public List<Span> comments() {
    return Collections.unmodifiableList(comments);
  }

  /** Returns the start of the first comment or literal that has no end. */
  public Optional<Site> unclosed() {
    return unclosed;
  }

  void add(char kind, int start, int end) {
    if (count == kinds.length) {
      kinds = Arrays.copyOf(kinds, 2 * count);
      starts = Arrays.copyOf(starts, 2 * count);
      ends = Arrays.copyOf(ends, 2 * count);
    }
    kinds[count] = kind;
    starts[count] = start;
    ends[count++] = end;
  }

  void addComment(int start, int end) {
    comments.add(new Span(inFile(start), inFile(end)));
  }

  void addUnclosed(int start) {
    if (unclosed.isEmpty()) {
      unclosed = Optional.of(source.site(inFile(start), inFile(start + 1)));
    }
  }
}

package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A token of SQL text.
 *
 * @param kind what it is
 * @param text what is written; names without quotes, strings without content
 * @param content what stands between the quotes of a string
 * @param position for a question mark its number from 1, for any other token its index
 */
record Token(Kind kind, String text, Optional<String> content, int position) {

  Token(Kind kind, String text, Optional<String> content) {
    this(kind, text, content, 0);
  }

  Token(Kind kind, String text) {
    this(kind, text, Optional.empty());
  }

  enum Kind {
    /** A keyword or name, qualified names as one token. */
    WORD,
    /** A text or number. */
    LITERAL,
    /** A placeholder for a parameter. */
    PARAMETER,
    /** An operator or delimiter. */
    SYMBOL,
    /** A part of the text that is not known. */
    HOLE
  }

  /** Returns whether this is the keyword {@code word}, in any case. */
  boolean is(String word) {
    return kind == Kind.WORD && text.equalsIgnoreCase(word);
  }

  boolean isSymbol(String symbol) {
    return kind == Kind.SYMBOL && text.equals(symbol);
  }

  boolean isWord() {
    return kind == Kind.WORD;
  }

  boolean isHole() {
    return kind == Kind.HOLE;
  }

  /** Returns the name of a placeholder; that of a question mark is its {@code position} from 1. */
  Optional<String> parameter(int position) {
    if (kind != Kind.PARAMETER) {
      return Optional.empty();
    }
    return Optional.of(
        text.equals("?") ? Integer.toString(position) : text.replaceAll("[?:#{}]", ""));
  }

  /** Returns the name or position of a placeholder, without the options that MyBatis allows. */
  String placeholder() {
    return parameter(position).orElse("").split(",", -1)[0].strip();
  }

  /**
   * Returns the column that a name stands for. The embedded fields {@code t.plate.value} and {@code
   * t.credit.value} only end alike.
   *
   * @param owners the names that qualify the columns of the row, in lower case
   */
  String column(Set<String> owners) {
    return qualifier().isEmpty() || owners.contains(qualifier())
        ? name()
        : qualifier() + "." + name();
  }

  /** Returns the last part of a name, in lower case. */
  String name() {
    return spelling().toLowerCase(Locale.ROOT);
  }

  /** Returns the last part of a name as it is written. */
  String spelling() {
    return Words.afterLastDot(text);
  }

  /** Returns what stands before the last part of a name, in lower case; empty without. */
  String qualifier() {
    int dot = text.lastIndexOf('.');
    if (dot < 0) {
      return "";
    }
    String before = text.substring(0, dot).toLowerCase(Locale.ROOT);
    return Words.afterLastDot(before);
  }
}

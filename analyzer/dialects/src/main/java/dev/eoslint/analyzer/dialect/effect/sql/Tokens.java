package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The tokens of a statement or of a part of it, with their depth in parentheses, braces and {@code
 * CASE}.
 */
final class Tokens {

  /** Bounds the recursion over an expression. */
  private static final int MAX_DEPTH = 12;

  private static final List<String> AFTER_CONDITION =
      List.of("RETURNING", "ORDER", "LIMIT", "FETCH", "FOR", "DELETE");

  private final List<Token> tokens;
  private final int[] depths;

  private Tokens(List<Token> tokens) {
    this.tokens = List.copyOf(tokens);
    this.depths = new int[tokens.size()];
    int parentheses = 0;
    int cases = 0;
    for (int index = 0; index < tokens.size(); index++) {
      Token token = tokens.get(index);
      parentheses -= token.isSymbol(")") || token.isSymbol("}") ? 1 : 0;
      cases -= token.is("END") && cases > 0 ? 1 : 0;
      depths[index] = parentheses + cases;
      parentheses += token.isSymbol("(") || token.isSymbol("{") ? 1 : 0;
      cases += token.is("CASE") ? 1 : 0;
    }
  }

  static Tokens of(List<Token> tokens) {
    return new Tokens(tokens);
  }

  int size() {
    return tokens.size();
  }

  boolean isEmpty() {
    return tokens.isEmpty();
  }

  Token get(int index) {
    return tokens.get(index);
  }

  /** Returns the token at {@code index}, if there is one. */
  Optional<Token> at(int index) {
    return index >= 0 && index < tokens.size() ? Optional.of(tokens.get(index)) : Optional.empty();
  }

  boolean isWord(int index, String word) {
    return at(index).filter(token -> token.is(word)).isPresent();
  }

  boolean isSymbol(int index, String symbol) {
    return at(index).filter(token -> token.isSymbol(symbol)).isPresent();
  }

  /** Returns how deeply a token is nested; parentheses count as outside. */
  int depth(int index) {
    return depths[index];
  }

  Tokens from(int start) {
    return between(start, size());
  }

  Tokens between(int start, int end) {
    return new Tokens(
        tokens.subList(Math.min(start, size()), Math.min(Math.max(start, end), size())));
  }

  /** Returns where the keyword {@code word} stands outside of parentheses, from {@code start}. */
  OptionalInt find(String word, int start) {
    return outermost(index -> index >= start && isWord(index, word)).findFirst();
  }

  /** Returns where the first of {@code words} stands outside of parentheses; the end if none. */
  int findAny(List<String> words, int start) {
    return outermost(index -> index >= start && words.stream().anyMatch(get(index)::is))
        .findFirst()
        .orElse(size());
  }

  /** Returns the condition of the first {@code WHERE} from {@code start}; no tokens without one. */
  Tokens condition(int start) {
    int where = findAny(List.of("WHERE"), start);
    return between(where + 1, findAny(AFTER_CONDITION, where));
  }

  /** Returns whether the keywords {@code words} follow one another anywhere. */
  boolean contains(String... words) {
    for (int start = 0; start + words.length <= size(); start++) {
      boolean all = true;
      for (int offset = 0; offset < words.length && all; offset++) {
        all = tokens.get(start + offset).is(words[offset]);
      }
      if (all) {
        return true;
      }
    }
    return false;
  }

  /** Returns the name behind the first {@code word} outside of parentheses. */
  Optional<String> nameAfter(String word, int start) {
    OptionalInt found = find(word, start);
    return found.isEmpty()
        ? Optional.empty()
        : at(found.getAsInt() + 1).filter(Token::isWord).map(Token::name);
  }

  /** Returns where the parenthesis that opens at {@code open} closes; the end if it does not. */
  int closing(int open) {
    for (int index = open + 1; index < size(); index++) {
      if (depths[index] == depths[open] && tokens.get(index).isSymbol(")")) {
        return index;
      }
    }
    return size();
  }

  /** Returns where {@code test} holds outside of parentheses. */
  IntStream outermost(IntPredicate test) {
    return IntStream.range(0, size()).filter(index -> depths[index] == 0 && test.test(index));
  }

  /** Returns the parts between the symbols or keywords {@code separator} outside of parentheses. */
  List<Tokens> split(String separator) {
    return splitAt(
        outermost(index -> isSymbol(index, separator) || isWord(index, separator)).toArray());
  }

  /**
   * Returns the terms of a condition that {@code AND} or {@code OR} joins. The {@code AND} of
   * {@code BETWEEN} joins none, and Cassandra's {@code IF} adds some.
   */
  List<Tokens> terms(String junction) {
    boolean all = junction.equals("AND");
    List<Integer> places = new ArrayList<>();
    boolean inRange = false;
    for (int index : outermost(any -> true).toArray()) {
      if (all && inRange && isWord(index, "AND")) {
        inRange = false;
      } else if (isWord(index, junction)
          || (all && isWord(index, "IF") && !isSymbol(index + 1, "("))) {
        places.add(index);
      }
      inRange |= isWord(index, "BETWEEN");
    }
    return splitAt(places.stream().mapToInt(Integer::intValue).toArray());
  }

  /** Returns the queries in parentheses at any depth, the outer ones first. */
  List<Tokens> subqueries() {
    return IntStream.range(0, size())
        .filter(index -> isSymbol(index, "(") && isWord(index + 1, "SELECT"))
        .mapToObj(this::inside)
        .toList();
  }

  /** Returns a value without its parentheses and casts, and without the colon before SpEL. */
  Tokens withoutCasts() {
    if (isTooDeep()) {
      return this;
    } else if (size() == 2 && isSymbol(0, ":")) {
      return from(1);
    } else if (isSymbol(size() - 2, "::") && depth(size() - 2) == 0) {
      return split("::").get(0).withoutCasts();
    } else if (function().equals("cast")) {
      return inside(1).split("AS").get(0).withoutCasts();
    }
    return endsWithGroupAt(0) && !isWord(1, "SELECT") ? inside(0).withoutCasts() : this;
  }

  /** Returns the name of the function if this is one call, or else the empty string. */
  String function() {
    return endsWithGroupAt(1) && get(0).isWord() ? get(0).name() : "";
  }

  boolean hasParameter() {
    return tokens.stream().anyMatch(token -> token.kind() == Token.Kind.PARAMETER);
  }

  /** Returns whether its nesting is unbalanced, or too deep to follow. */
  boolean isTooDeep() {
    return IntStream.of(depths).anyMatch(depth -> depth < 0 || depth > MAX_DEPTH);
  }

  /** Returns the parts between the tokens at these places. */
  List<Tokens> splitAt(int[] separators) {
    List<Tokens> parts = new ArrayList<>();
    int start = 0;
    for (int separator : separators) {
      parts.add(between(start, separator));
      start = separator + 1;
    }
    parts.add(from(start));
    return parts;
  }

  /** Returns the content of the parenthesis at {@code open}. */
  Tokens inside(int open) {
    return between(open + 1, closing(open));
  }

  /** Returns whether a parenthesis opens at {@code open} and closes with the last token. */
  boolean endsWithGroupAt(int open) {
    return isSymbol(open, "(") && closing(open) == size() - 1;
  }

  int questionMarks() {
    return (int) tokens.stream().filter(token -> token.text().equals("?")).count();
  }

  /** Returns the token if it is the only one and a name. */
  Optional<Token> onlyName() {
    return at(0).filter(token -> size() == 1 && token.isWord());
  }

  /**
   * Returns whether this is an expression and nothing more. An unknown word after an operand starts
   * a clause of some dialect, such as Cassandra's {@code IF}, which may guard the statement.
   */
  boolean isExpression() {
    return !isTooDeep()
        && !anyHoleBesidesValues()
        && (isEmpty() || endsOperand(size() - 1))
        && outermost(index ->
                get(index).isWord()
                    && !isKeyword(index)
                    && endsOperand(index - 1)
                    && !isKeyword(index - 1))
            .findAny()
            .isEmpty();
  }

  /** Returns whether an operator after {@code index} has a left operand. */
  boolean endsOperand(int index) {
    return at(index)
        .filter(token ->
            token.kind() != Token.Kind.SYMBOL || token.isSymbol(")") || token.isSymbol("}"))
        .isPresent();
  }

  private boolean isKeyword(int index) {
    return LibraryName.SQL_EXPRESSION_KEYWORD.matches(get(index).text());
  }

  /** Returns whether a part that is not known stands where more than one value can be. */
  boolean anyHoleBesidesValues() {
    return IntStream.range(0, size())
        .anyMatch(index -> get(index).isHole() && (index == 0 || endsOperand(index - 1)));
  }
}

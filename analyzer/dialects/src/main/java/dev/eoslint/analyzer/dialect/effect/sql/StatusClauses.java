package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads by which values an SQL statement selects rows, and which columns it changes. */
public final class StatusClauses {
  /** Stands for a parameter among the values of a test. */
  public static final String PARAMETER = "?";

  private final Tokens tokens;

  public StatusClauses(String sql) {
    this.tokens = Tokens.of(Tokenizer.tokens(sql));
  }

  /** Returns the tables or entities that it names after a keyword. */
  public List<String> tables() {
    return IntStream.range(1, tokens.size())
        .filter(index ->
            Stream.of("FROM", "UPDATE", "JOIN").anyMatch(word -> tokens.isWord(index - 1, word)))
        .mapToObj(index -> tokens.get(index).name())
        .toList();
  }

  public boolean deletes() {
    return tokens.isWord(0, "DELETE");
  }

  /** Returns the values that its conditions, at any depth, ask each column to have. */
  public Map<String, List<String>> tests() {
    Map<String, List<String>> tests = new TreeMap<>();
    boolean inCondition = false;
    for (int index = 0; index < tokens.size(); index++) {
      inCondition = tokens.isWord(index, "WHERE") || (inCondition && !tokens.isWord(index, "SET"));
      if (inCondition && tokens.get(index).isWord()) {
        valuesOf(index)
            .forEach(
                tests.computeIfAbsent(tokens.get(index).name(), first -> new ArrayList<>())::add);
      }
    }
    return tests;
  }

  private Stream<String> valuesOf(int column) {
    if (tokens.isWord(column + 1, "IN") && tokens.isSymbol(column + 2, "(")) {
      return tokens.inside(column + 2).split(",").stream()
          .flatMap(value -> value.at(0).stream())
          .map(StatusClauses::valueOf);
    } else if (tokens.isSymbol(column + 1, "=")
        || tokens.isWord(column + 1, "IS")
        || tokens.isWord(column + 1, "IN")) {
      return tokens.at(column + 2).stream().map(StatusClauses::valueOf);
    }
    return tokens.isWord(column - 1, "NOT") ? Stream.of("false") : Stream.empty();
  }

  private static String valueOf(Token value) {
    return value.kind() == Token.Kind.PARAMETER ? PARAMETER : value.content().orElse(value.name());
  }
}

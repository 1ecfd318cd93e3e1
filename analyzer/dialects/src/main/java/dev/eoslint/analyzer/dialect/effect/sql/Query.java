package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Statements that read. */
final class Query {
  private static final List<LibraryName> BUILT_IN =
      List.of(
          LibraryName.SQL_BUILT_IN_FUNCTION,
          LibraryName.SQL_CLOCK_FUNCTION,
          LibraryName.SQL_RANDOM_FUNCTION,
          LibraryName.SQL_APPENDING_FUNCTION,
          LibraryName.SQL_EXPRESSION_KEYWORD);

  private Query() {}

  static Statement classify(Tokens tokens) {
    if (tokens.find("INTO", 0).isPresent() || onlyCallsStoredFunction(tokens)) {
      return Statement.undecided(Optional.empty());
    }
    Optional<String> table = tokens.nameAfter("FROM", 0).or(() -> innerTable(tokens));
    return Statement.reads(table);
  }

  /**
   * Returns whether it reads no table, and calls a function that is neither built in nor named like
   * a query. That is how a stored function is run, which may write.
   */
  private static boolean onlyCallsStoredFunction(Tokens tokens) {
    return (!tokens.contains("FROM") || tokens.contains("FROM", "DUAL"))
        && IntStream.range(1, tokens.size())
            .filter(index -> tokens.get(index).isWord() && tokens.isSymbol(index + 1, "("))
            .mapToObj(index -> tokens.get(index).name())
            .filter(name -> !asks(name))
            .anyMatch(name -> BUILT_IN.stream().noneMatch(names -> names.matches(name)));
  }

  /** Returns whether a name is like {@code check_seat}, and not like {@code get_or_create_seat}. */
  private static boolean asks(String function) {
    List<String> words = Words.of(function);
    return words.stream().limit(1).anyMatch(Guess.ASKING_VERB::matches)
        && words.stream().noneMatch(Guess.WORD_BETWEEN_VERBS::matches);
  }

  private static Optional<String> innerTable(Tokens tokens) {
    for (int index = 0; index + 1 < tokens.size(); index++) {
      if (tokens.get(index).is("FROM") && tokens.get(index + 1).isWord()) {
        return Optional.of(tokens.get(index + 1).name());
      }
    }
    return Optional.empty();
  }
}

package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether an SQL statement reads, overwrites, inserts or accumulates.
 *
 * <p>It reads tokens and their nesting, which all dialects share. Of what it does not understand
 * nothing is said: the answer is {@code UNKNOWN}.
 */
public final class SqlClassifier {

  /** Stands for a part of the text that is not known. */
  public static final char HOLE = Tokenizer.HOLE;

  private static final Set<String> WRITING_VERBS = Set.of("INSERT", "UPDATE", "DELETE", "MERGE");

  private SqlClassifier() {}

  /**
   * Classifies a statement.
   *
   * @param text the text; {@link #HOLE} stands for parts that are not known
   */
  public static Statement classify(String text) {
    return classify(text, Merging.byText());
  }

  /** Returns what a statement does, given which of its additions only merge by key. */
  public static Statement classify(String text, Merging merging) {
    List<Tokens> statements =
        Tokens.of(Tokenizer.tokens(JsonLiterals.asCalls(text))).split(";").stream()
            .filter(each -> !each.isEmpty())
            .toList();
    return statements.size() == 1
            || (!statements.isEmpty() && statements.stream().allMatch(SqlClassifier::isKnownWrite))
        ? together(statements, merging)
        : Statement.undecided(Optional.empty());
  }

  private static Statement together(List<Tokens> statements, Merging merging) {
    return Statement.together(
        statements.stream().map(each -> classify(each, merging)).toList(), Optional.empty());
  }

  /** Returns whether the text is a write that is known from its first to its last word. */
  private static boolean isKnownWrite(Tokens tokens) {
    return !tokens.anyHoleBesidesValues()
        && WRITING_VERBS.stream().anyMatch(verb -> tokens.isWord(0, verb));
  }

  /** Classifies several statements one of which is executed. */
  public static Statement classify(List<String> alternatives) {
    return alternatives.isEmpty()
        ? Statement.undecided(Optional.empty())
        : Statement.common(alternatives.stream().map(SqlClassifier::classify).toList());
  }

  private static Statement classify(Tokens tokens, Merging merging) {
    return switch (tokens.get(0).text().toUpperCase(Locale.ROOT)) {
      case "SELECT", "FROM", "VALUES", "SHOW", "EXPLAIN", "DESCRIBE" -> Query.classify(tokens);
      case "WITH" -> withCommonTables(tokens, merging);
      case "UPDATE" -> Update.classify(tokens, merging);
      case "INSERT" -> InsertStatement.classify(tokens, merging);
      case "MERGE" -> Merge.classify(tokens, merging);
      case "REPLACE", "UPSERT" -> Statement.repeats(tokens.nameAfter("INTO", 1));
      case "DELETE" -> Statement.repeats(tokens.nameAfter("FROM", 1));
      case "TRUNCATE" -> Statement.repeats(Optional.empty());
      default -> Statement.undecided(Optional.empty());
    };
  }

  /**
   * Classifies {@code WITH name AS (...), ...} and the statement after it. A common table may
   * write.
   */
  private static Statement withCommonTables(Tokens tokens, Merging merging) {
    int main =
        tokens.findAny(Stream.concat(Stream.of("SELECT"), WRITING_VERBS.stream()).toList(), 1);
    List<Tokens> parts = new ArrayList<>();
    tokens
        .outermost(index -> index < main && tokens.isSymbol(index, "("))
        .mapToObj(tokens::inside)
        .filter(table -> WRITING_VERBS.stream().anyMatch(table::contains))
        .forEach(parts::add);
    boolean known =
        main < tokens.size()
            && parts.stream().allMatch(part -> isKnownWrite(part) || part.isWord(0, "SELECT"));
    parts.removeIf(part -> part.isWord(0, "SELECT"));
    parts.add(tokens.from(main));
    return known ? together(parts, merging) : Statement.undecided(Optional.empty());
  }
}

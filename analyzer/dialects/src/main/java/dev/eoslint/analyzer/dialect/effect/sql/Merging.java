package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.effect.sql.ColumnTypes.Content;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Tells where {@code +}, {@code -} and {@code ||} merge by key, so that a second execution changes
 * nothing: on a set or a map of Cassandra, and on a JSON object of PostgreSQL.
 *
 * @param sameParameters whether a retry binds the same values; a new one may be a new key
 */
public record Merging(ColumnTypes types, boolean sameParameters) {

  /** What a second execution of an assignment does. */
  enum Outcome {
    SAME,
    ACCUMULATES,
    UNDECIDED
  }

  /** Returns what holds where only the text of a statement is known. */
  static Merging byText() {
    return new Merging(new ColumnTypes(), true);
  }

  /**
   * Judges an assignment that combines the old value of a column with others.
   *
   * @param value all of the new value
   * @param operands its terms besides the old value
   */
  Outcome of(String table, String column, Tokens value, List<Tokens> operands) {
    Content content = types.of(table, column);
    if (content == Content.PLAIN
        || content == Content.ROUNDED_TIME
        || content == Content.JSON_ARRAY
        || value.contains(JsonLiterals.ARRAY)) {
      return Outcome.ACCUMULATES;
    }
    boolean merges =
        content == Content.KEYED
            || operands.stream().allMatch(Merging::isKeyed)
            // To subtract from a list removes each occurrence.
            || (content == Content.LIST && value.split("+").size() == 1);
    if (merges) {
      return sameParameters && operands.stream().noneMatch(Merging::mayHaveNewKey)
          ? Outcome.SAME
          : Outcome.UNDECIDED;
    }
    return (content == Content.JSON || value.contains("jsonb")) && !value.contains("to_jsonb")
        ? Outcome.UNDECIDED
        : Outcome.ACCUMULATES;
  }

  /** Returns whether an operand is written as a set, a map or an object. */
  private static boolean isKeyed(Tokens operand) {
    // In braces, a word starts an escape of JDBC.
    return (operand.isSymbol(0, "{") && operand.at(1).filter(Token::isWord).isEmpty())
        || (operand.isSymbol(1, "(")
            && (operand.isWord(0, JsonLiterals.OBJECT)
                || operand.isWord(0, "json_build_object")
                || operand.isWord(0, "hstore")));
  }

  /** Returns whether the database computes an element or a key from a clock or by chance. */
  private static boolean mayHaveNewKey(Tokens operand) {
    List<Tokens> items = operand.isSymbol(1, "(") ? operand.inside(1).split(",") : List.of(operand);
    return IntStream.range(0, items.size())
        .filter(index -> index % 2 == 0)
        .mapToObj(items::get)
        .flatMap(key -> IntStream.range(0, key.size()).mapToObj(key::get))
        .filter(Token::isWord)
        .anyMatch(word ->
            LibraryName.SQL_RANDOM_FUNCTION.matches(word.name())
                || LibraryName.SQL_CLOCK_FUNCTION.matches(word.name()));
  }
}

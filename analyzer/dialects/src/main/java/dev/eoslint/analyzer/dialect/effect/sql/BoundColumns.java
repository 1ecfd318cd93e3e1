package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.checker.program.Placeholders;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads which columns a statement sets to its parameters, and which it compares with them. */
public final class BoundColumns {
  private BoundColumns() {}

  /**
   * Returns the placeholders of a plain insert, or of an update or query whose condition only tests
   * columns for equality with parameters. Any other statement has none, since it may leave a row as
   * it is.
   */
  public static Placeholders of(String sql, Statement statement) {
    Tokens tokens = Tokens.of(Tokenizer.tokens(sql));
    int count = tokens.questionMarks();
    if (statement.insert().isPresent()) {
      Map<String, String> values = new HashMap<>();
      statement
          .row()
          .placeholders()
          .forEach((column, place) -> values.put(WriteDetails.columnName(column), place));
      return new Placeholders(Map.copyOf(values), Map.of(), count);
    }
    int where = tokens.findAny(List.of("WHERE"), 0);
    List<Tokens> tests =
        tokens.between(where + 1, tokens.findAny(List.of("FOR"), where)).split("AND");
    Map<String, String> keys = columnsOf(tests, tokens.between(0, where).questionMarks());
    if (keys.size() < tests.size()) {
      return Placeholders.NONE;
    } else if (!tokens.isWord(0, "UPDATE")) {
      return new Placeholders(Map.of(), keys, count);
    }
    int set = tokens.findAny(List.of("SET"), 0);
    List<Tokens> assignments = tokens.between(set + 1, where).split(",");
    return new Placeholders(
        columnsOf(assignments, tokens.between(0, set).questionMarks()), keys, count);
  }

  /**
   * Returns the placeholders by which a statement finds rows: those that its condition equates with
   * a column, whatever else it tests, and the conflict target of an upsert that adds to its row.
   */
  public static Placeholders keysOf(String sql, Statement statement) {
    Tokens tokens = Tokens.of(Tokenizer.tokens(sql));
    Map<String, String> keys = new LinkedHashMap<>();
    int open = tokens.findAny(List.of("CONFLICT"), 0) + 1;
    if (tokens.isSymbol(open, "(") && statement.operation() == WriteOperation.ADD) {
      List<String> target =
          tokens.inside(open).split(",").stream()
              .flatMap(each -> each.onlyName().stream())
              .map(name -> WriteDetails.columnName(name.name()))
              .toList();
      new TreeMap<>(statement.row().placeholders())
          .forEach((column, place) -> {
            if (target.contains(WriteDetails.columnName(column))) {
              keys.put(column, place);
            }
          });
    } else if (!tokens.isWord(0, "INSERT")) {
      int first = tokens.findAny(List.of("WHERE"), 0) + 2;
      int position = tokens.between(0, first).questionMarks();
      for (int index = first; index < tokens.size(); index++) {
        position += tokens.between(index, index + 1).questionMarks();
        if (tokens.isSymbol(index - 1, "=")) {
          String column = tokens.get(index - 2).text();
          tokens.get(index).parameter(position).ifPresent(place -> keys.put(column, place));
        }
      }
    }
    return new Placeholders(Map.of(), keys, tokens.questionMarks());
  }

  /**
   * Returns the parameter of each term of the form {@code column = ?}.
   *
   * @param before the number of question marks before the first term
   */
  private static Map<String, String> columnsOf(List<Tokens> terms, int before) {
    Map<String, String> columns = new HashMap<>();
    int position = before;
    for (Tokens term : terms) {
      position += term.questionMarks();
      if (term.size() == 3 && term.get(0).isWord() && term.isSymbol(1, "=")) {
        term.get(2)
            .parameter(position)
            .ifPresent(place -> columns.put(WriteDetails.columnName(term.get(0).name()), place));
      }
    }
    return Map.copyOf(columns);
  }
}

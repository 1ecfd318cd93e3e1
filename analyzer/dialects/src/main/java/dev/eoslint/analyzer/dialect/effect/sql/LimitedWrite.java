package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds an update or delete that takes only the first rows of those that meet a condition. If they
 * then no longer meet it, a retry takes the next ones.
 */
public final class LimitedWrite {

  private static final List<String> LIMITS = List.of("LIMIT", "FETCH", "TOP", "ROWNUM");

  /** Which rows a retry takes. */
  public enum Retry {
    SAME_ROWS,
    /** Others, and the statement is made to take them one at a time or for this record. */
    NEXT_ROW,
    /** Perhaps others, or the next part of a backlog that is worked off anyway. */
    UNKNOWN
  }

  private final Tokens statement;
  private final String table;
  private final Optional<ChangedRow> row;

  private LimitedWrite(Tokens statement, String table, Optional<ChangedRow> row) {
    this.statement = statement;
    this.table = table;
    this.row = row;
  }

  /**
   * Returns which rows a retry of {@code sql} takes.
   *
   * @param parameters gives the value of a placeholder, by its name or its position from 1
   */
  public static Retry of(
      String sql, Statement statement, Function<String, Optional<Operand>> parameters) {
    Tokens tokens = Tokens.of(Tokenizer.tokens(sql));
    int verb = tokens.findAny(List.of("UPDATE", "DELETE", "INSERT", "MERGE", "SELECT"), 0);
    boolean updates = tokens.isWord(verb, "UPDATE") && statement.updates().size() == 1;
    if ((!updates && !tokens.isWord(verb, "DELETE")) || tokens.isTooDeep()) {
      return Retry.SAME_ROWS;
    }
    return new LimitedWrite(
            tokens,
            statement.table().orElse(""),
            statement.updates().stream().findFirst().map(update -> update.updated(parameters)))
        .retry(tokens.from(verb));
  }

  private Retry retry(Tokens write) {
    Tokens where = write.condition(0);
    if (namesKey(where) || stopsAtOwnMark(where)) {
      return Retry.SAME_ROWS;
    }
    List<Tokens> pickers =
        Stream.concat(Stream.of(write), statement.subqueries().stream())
            .filter(query -> isLimited(query) && !namesKey(query.condition(0)))
            .toList();
    for (Tokens picker : pickers) {
      Rematch again = selects(picker);
      if (!again.holds()) {
        return again.fails() && isForOneRecord(picker, write) ? Retry.NEXT_ROW : Retry.UNKNOWN;
      }
    }
    return Retry.SAME_ROWS;
  }

  /** Returns whether a query selects the row again that the first run has taken. */
  private Rematch selects(Tokens query) {
    boolean isSubquery = query.isWord(0, "SELECT");
    if (isSubquery && !query.nameAfter("FROM", 0).equals(Optional.of(table))) {
      return Rematch.AS_BEFORE;
    } else if (row.isEmpty()) {
      return new Rematch(RowMatch.NO_LONGER, "");
    }
    Rematch filtered =
        isSubquery
            ? row.get().selectedBy(query).orElse(Rematch.AS_BEFORE)
            : row.get().meets(query.condition(0));
    Tokens order = query.from(query.findAny(List.of("ORDER"), 0));
    return filtered.holds() && row.get().mentionsChange(order) ? Rematch.UNKNOWN : filtered;
  }

  private static boolean isLimited(Tokens query) {
    return query.findAny(LIMITS, 0) < query.size() || picksExtreme(query);
  }

  private static boolean picksExtreme(Tokens query) {
    return query.isWord(0, "SELECT") && (query.isWord(1, "MIN") || query.isWord(1, "MAX"));
  }

  /**
   * Returns whether it takes a single row, or gives its rows a value of the caller. A test of
   * another column beside a plain {@code LIMIT} may name a unique key.
   */
  private boolean isForOneRecord(Tokens picker, Tokens write) {
    int limit = picker.findAny(LIMITS, 0);
    boolean single =
        picksExtreme(picker)
            || IntStream.rangeClosed(limit + 1, limit + 2)
                .anyMatch(
                    index -> picker.at(index).filter(it -> it.text().equals("1")).isPresent());
    boolean stamps = write.between(0, write.findAny(List.of("WHERE"), 0)).hasParameter();
    boolean mayNameKey =
        !picker.isWord(0, "SELECT")
            && picker.find("ORDER", 0).isEmpty()
            && columnsWithParameter(picker.condition(0)).findAny().isPresent();
    return (single || stamps) && !mayNameKey;
  }

  /** Returns whether a condition compares the primary key with a parameter. */
  private boolean namesKey(Tokens where) {
    return columnsWithParameter(where)
        .anyMatch(column ->
            Guess.KEY_COLUMN.matches(column)
                || List.of(table + "_id", table.replaceFirst("s$", "") + "_id").contains(column));
  }

  private static Stream<String> columnsWithParameter(Tokens where) {
    return where.terms("AND").stream()
        .filter(test -> test.size() == 3 && test.isSymbol(1, "=") && test.from(2).hasParameter())
        .map(test -> test.get(0).name());
  }

  /** Returns whether the statement changes nothing once some row has the value that it stores. */
  private boolean stopsAtOwnMark(Tokens where) {
    return row.isPresent()
        && Stream.concat(
                Stream.of(where), statement.subqueries().stream().map(query -> query.condition(0)))
            .flatMap(condition -> condition.terms("AND").stream())
            .filter(test -> test.isWord(0, "NOT") && test.isWord(1, "EXISTS"))
            .anyMatch(test -> row.get().meets(test).fails());
  }
}

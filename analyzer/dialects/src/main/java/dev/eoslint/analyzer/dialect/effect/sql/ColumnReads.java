package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the columns of the changed table in the values of a {@code SET} clause.
 *
 * @param owners names that qualify columns of the row that is changed, in lower case
 */
record ColumnReads(String table, Set<String> owners) {

  /** Returns the names in a value, outside of subqueries, that may be columns of the row. */
  Stream<Token> ofRow(Tokens value) {
    List<Token> names = new ArrayList<>();
    int index = 0;
    while (index < value.size()) {
      if (value.get(index).isWord() && !value.isSymbol(index + 1, "(")) {
        names.add(value.get(index));
      }
      boolean foreign =
          value.isSymbol(index, "(")
              && (value.isWord(index - 1, "VALUES") || value.isWord(index + 1, "SELECT"));
      index = foreign ? value.closing(index) : index + 1;
    }
    return names.stream();
  }

  /** Returns the columns of the table that a value may read, by {@link Token#column}. */
  Set<String> in(Tokens value) {
    return Stream.concat(
            ofRow(value).map(name -> name.column(owners)),
            value.subqueries().stream().flatMap(this::inSubquery))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A subquery of another table only reaches this one by a qualified name. */
  private Stream<String> inSubquery(Tokens query) {
    boolean ofTable = query.contains("FROM", table) || query.contains("JOIN", table);
    return IntStream.range(0, query.size())
        .mapToObj(query::get)
        .filter(token -> token.isWord() && (ofTable || owners.contains(token.qualifier())))
        .map(Token::name);
  }
}

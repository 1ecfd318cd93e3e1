package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads the tests that each row of a query has to pass. */
public final class WhereClause {
  private static final List<String> AFTER =
      List.of("GROUP", "ORDER", "LIMIT", "FOR", "FETCH", "OFFSET");

  private final Function<String, Optional<String>> parameters;

  /** The number of question marks that have been read. */
  private int position;

  private WhereClause(Function<String, Optional<String>> parameters) {
    this.parameters = parameters;
  }

  /**
   * Returns a criterion for each term that begins with a column; none if the clause has
   * alternatives.
   *
   * @param parameters gives the constant of a placeholder, by its name or its position from 1
   */
  public static List<Criterion> criteriaOf(
      String sql, Function<String, Optional<String>> parameters) {
    return new WhereClause(parameters).read(Tokens.of(Tokenizer.tokens(sql)));
  }

  private List<Criterion> read(Tokens query) {
    int where = query.findAny(List.of("WHERE"), 0);
    Tokens clause = query.between(where + 1, query.findAny(AFTER, where));
    if (clause.find("OR", 0).isPresent()) {
      return List.of();
    }
    position = query.between(0, where).questionMarks();
    List<Criterion> criteria = new ArrayList<>();
    for (Tokens term : clause.split("AND")) {
      term.at(0)
          .filter(Token::isWord)
          .ifPresent(column -> criteria.add(criterion(column.name(), term.from(1))));
      position += term.questionMarks();
    }
    return criteria;
  }

  private Criterion criterion(String column, Tokens test) {
    if (test.contains("IS", "NULL") && test.size() == 2) {
      return Criterion.against(column, Operator.NULL, List.of());
    } else if (test.contains("IS", "NOT", "NULL") && test.size() == 3) {
      return Criterion.against(column, Operator.NOT_NULL, List.of());
    } else if (test.isSymbol(0, "=") || test.isWord(0, "IN")) {
      return Criterion.against(column, Operator.IN, values(test.from(1)));
    } else if (test.isSymbol(0, "<>") || test.isSymbol(0, "!=")) {
      return Criterion.against(column, Operator.NOT_IN, values(test.from(1)));
    }
    return test.isWord(0, "NOT") && test.isWord(1, "IN")
        ? Criterion.against(column, Operator.NOT_IN, values(test.from(2)))
        : Criterion.against(column, Operator.OTHER, List.of());
  }

  /** Returns the constant of one value, or of each in a list. */
  private List<Optional<String>> values(Tokens operand) {
    List<Optional<String>> values = new ArrayList<>();
    int place = position;
    for (Tokens value : (operand.endsWithGroupAt(0) ? operand.inside(0) : operand).split(",")) {
      place += value.questionMarks();
      values.add(
          value.size() == 1
              ? UpdatedValues.valueOf(value.get(0), place, parameters)
              : Optional.empty());
    }
    return values;
  }
}

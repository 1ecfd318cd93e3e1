package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.checker.program.RowMatch;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Comparison;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The row that an SQL statement leaves, on which conditions can be evaluated.
 *
 * @param owners the names that qualify its columns, in lower case
 * @param changes what has happened to its columns, by {@link Token#column}
 */
record ChangedRow(
    String table, Set<String> owners, Map<String, Change> changes, SqlOperands operands) {

  private static final Map<String, Operator> OPERATORS =
      Map.of(
          "=", Operator.IN,
          "<>", Operator.NOT_IN,
          "!=", Operator.NOT_IN,
          "<", Operator.LESS,
          "<=", Operator.AT_MOST,
          ">", Operator.GREATER,
          ">=", Operator.AT_LEAST);

  /** Returns whether the row meets {@code condition}. */
  Rematch meets(Tokens condition) {
    return condition.isTooDeep() ? Rematch.UNKNOWN : evaluate(condition, /* negated= */ false);
  }

  private Rematch evaluate(Tokens condition, boolean negated) {
    for (String junction : List.of("OR", "AND")) {
      List<Tokens> terms = condition.terms(junction);
      if (terms.size() > 1) {
        List<Rematch> each = terms.stream().map(term -> evaluate(term, negated)).toList();
        return junction.equals("AND") != negated ? Rematch.ofAll(each) : Rematch.ofAny(each);
      }
    }
    int start = 0;
    while (condition.isWord(start, "NOT")) {
      start++;
    }
    if (start > 0) {
      return evaluate(condition.from(start), negated != (start % 2 == 1));
    } else if (condition.endsWithGroupAt(0) && !condition.isWord(1, "SELECT")) {
      return evaluate(condition.inside(0), negated);
    } else if (condition.contains("SELECT")) {
      return ofSubquery(condition, negated);
    }
    return test(condition, negated).orElseGet(() -> unread(condition));
  }

  /** Evaluates the test of a changed column, if it is one of the usual forms. */
  private Optional<Rematch> test(Tokens test, boolean negated) {
    int at = test.outermost(index -> isOperator(test, index)).findFirst().orElse(test.size());
    Tokens left = test.between(0, at);
    Tokens rest = test.from(at);
    if (rest.isEmpty()) {
      return compare(left, Operator.IN, negated, List.of(new Operand.Constant("true")));
    } else if (rest.isWord(0, "IS")) {
      boolean not = rest.isWord(1, "NOT");
      Tokens what = rest.from(not ? 2 : 1);
      if (what.isWord(0, "NULL")) {
        return compare(left, Operator.NULL, negated != not, List.of());
      }
      return what.isWord(0, "DISTINCT")
          ? compare(left, Operator.NOT_IN, negated != not, what.from(2))
          : compare(left, Operator.IN, negated != not, what);
    } else if (rest.isWord(0, "BETWEEN") && !negated && rest.split("AND").size() == 2) {
      List<Tokens> bounds = rest.from(1).split("AND");
      return compare(left, Operator.AT_LEAST, negated, bounds.get(0))
          .flatMap(lower ->
              compare(left, Operator.AT_MOST, negated, bounds.get(1))
                  .map(upper -> Rematch.ofAll(List.of(lower, upper))));
    } else if (rest.get(0).isWord()) {
      boolean not = rest.isWord(0, "NOT");
      Tokens list = rest.from(not ? 2 : 1);
      return rest.isWord(not ? 1 : 0, "IN") && list.endsWithGroupAt(0) && !mentionsChange(list)
          ? compare(
              left,
              Operator.IN,
              negated != not,
              list.inside(0).split(",").stream().map(operands::of).toList())
          : Optional.empty();
    }
    Operator operator = OPERATORS.getOrDefault(rest.get(0).text(), Operator.OTHER);
    Tokens right = rest.from(1);
    if ((operator == Operator.IN && right.isWord(0, "ANY"))
        || (operator == Operator.NOT_IN && right.isWord(0, "ALL"))) {
      return isCollection(right.from(1))
          ? compare(right.from(1), operator, negated, left)
          : Optional.empty();
    }
    return compare(left, operator, negated, right);
  }

  private static boolean isOperator(Tokens test, int index) {
    Token token = test.get(index);
    return OPERATORS.containsKey(token.text())
        || token.is("IS")
        || token.is("IN")
        || token.is("BETWEEN")
        || token.is("NOT");
  }

  private boolean isCollection(Tokens value) {
    return column(value).map(this::changeOf).filter(it -> it.kind() == Change.Kind.ADD).isPresent();
  }

  /** Compares two expressions, or two rows of them. The changed column may be on either side. */
  private Optional<Rematch> compare(Tokens left, Operator operator, boolean negated, Tokens right) {
    List<Tokens> lefts = left.endsWithGroupAt(0) ? left.inside(0).split(",") : List.of(left);
    List<Tokens> rights = right.endsWithGroupAt(0) ? right.inside(0).split(",") : List.of(right);
    if (lefts.size() > 1 && lefts.size() == rights.size()) {
      List<Rematch> each = new ArrayList<>();
      for (int index = 0; index < lefts.size(); index++) {
        each.add(
            compare(lefts.get(index), operator, negated, rights.get(index))
                .orElse(Rematch.UNKNOWN));
      }
      return Optional.of(Rematch.common(each));
    } else if (mentionsChange(right)) {
      return mentionsChange(left)
          ? Optional.empty()
          : compare(right, operator.mirrored(), negated, List.of(operands.of(left)));
    }
    return compare(left, operator, negated, List.of(operands.of(right)));
  }

  private Optional<Rematch> compare(
      Tokens tested, Operator operator, boolean negated, List<Operand> values) {
    return column(tested)
        .map(column ->
            new Comparison(column.name(), negated ? operator.negated() : operator, values)
                .after(changeOf(column)));
  }

  /** Returns the changed column that an expression reads, with or without a default for null. */
  private Optional<Token> column(Tokens expression) {
    Tokens value = expression.withoutCasts();
    if (Assignments.DEFAULTING.contains(value.function())) {
      return column(value.inside(1).split(",").get(0))
          .filter(column -> !changeOf(column).equals(Change.CLEARED));
    }
    return value.onlyName().filter(name -> changes.containsKey(name.column(owners)));
  }

  private Change changeOf(Token column) {
    return changes.getOrDefault(column.column(owners), Change.UNKNOWN);
  }

  /** A condition that is not understood can only change with the columns that it names. */
  private Rematch unread(Tokens condition) {
    boolean hidden =
        condition.anyHoleBesidesValues() || (condition.size() == 1 && condition.get(0).isHole());
    return hidden || mentionsChange(condition) ? Rematch.UNKNOWN : Rematch.AS_BEFORE;
  }

  /** Returns whether an expression names a column that the statement changes. */
  boolean mentionsChange(Tokens expression) {
    return IntStream.range(0, expression.size())
        .filter(index -> !expression.isWord(index - 2, "VALUES"))
        .mapToObj(expression::get)
        .anyMatch(token -> token.isWord() && changes.containsKey(token.column(owners)));
  }

  /**
   * Judges a test with a subquery. One that excludes rows may look for a mark that another
   * statement stores, so it is only decided if it finds the changed row itself.
   */
  private Rematch ofSubquery(Tokens test, boolean negated) {
    Optional<Rematch> found =
        test.subqueries().stream().findFirst().flatMap(query -> selectedBy(query));
    if (negated || test.find("NOT", 0).isPresent()) {
      return found
          .filter(row -> test.isWord(0, "EXISTS") && row.match() == RowMatch.MATCHES)
          .map(row -> new Rematch(RowMatch.NO_LONGER, row.column(), row.byLastValue()))
          .orElse(Rematch.UNKNOWN);
    } else if (found.isPresent() && test.isWord(1, "IN") && !mentionsChange(test.between(0, 1))) {
      return found.get();
    }
    return found.filter(row -> !row.holds()).isPresent() ? Rematch.UNKNOWN : unread(test);
  }

  /** Returns whether a query selects this row; empty if it reads another table. */
  Optional<Rematch> selectedBy(Tokens query) {
    int from = query.findAny(List.of("FROM"), 0);
    if (!query.nameAfter("FROM", 0).equals(Optional.of(table))) {
      return Optional.empty();
    }
    Set<String> aliases = new HashSet<>(Set.of(table));
    query
        .at(from + (query.isWord(from + 2, "AS") ? 3 : 2))
        .map(Token::name)
        .ifPresent(aliases::add);
    return Optional.of(
        new ChangedRow(table, aliases, changes, operands).meets(query.condition(from)));
  }
}

package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges the condition of an update that adds to a column.
 *
 * @param accumulated that column
 * @param assigned all columns that it assigns
 * @param owners the names that qualify columns of the changed row, in lower case
 */
record UpdateCondition(Token accumulated, List<Token> assigned, Set<String> owners) {

  /** Returns the column whose condition keeps a second execution from changing anything. */
  Optional<String> guard(Tokens where) {
    List<Optional<String>> alternatives =
        where.split("OR").stream().map(this::guardAmongAll).toList();
    return alternatives.stream().allMatch(Optional::isPresent)
        ? alternatives.get(0)
        : Optional.empty();
  }

  /**
   * All of these conditions must hold, so one guard among them is enough. An assigned one is the
   * surest.
   */
  private Optional<String> guardAmongAll(Tokens conditions) {
    return conditions.split("AND").stream()
        .flatMap(each -> guardOf(each).stream())
        .min(
            Comparator.comparing(
                guard ->
                    !guard.equals(Statement.NOT_EXISTS)
                        && assigned.stream().map(Token::name).noneMatch(guard::equals)));
  }

  private Optional<String> guardOf(Tokens condition) {
    if (condition.endsWithGroupAt(0)) {
      return guard(condition.inside(0));
    } else if (condition.find("NOT", 0).isPresent()
        && condition.findAny(List.of("EXISTS", "IN"), 0) < condition.size()) {
      return Optional.of(Statement.NOT_EXISTS);
    }
    Tokens test = condition.from(condition.isWord(0, "NOT") ? 1 : 0);
    int[] operators =
        test.outermost(index -> LibraryName.SQL_COMPARISON.matches(test.get(index).text()))
            .toArray();
    boolean equality = condition.split("=").size() == 2 && !condition.isWord(0, "NOT");
    return test.splitAt(operators).stream()
        .filter(any -> operators.length > 0)
        .flatMap(operand -> operand.onlyName().stream())
        .filter(
            column ->
                isSame(column, accumulated)
                    ? equality
                    : assigned.stream().anyMatch(each -> isSame(column, each)) || isState(column))
        .map(Token::name)
        .findFirst();
  }

  /** The embedded fields {@code t.plate.value} and {@code t.credit.value} only end alike. */
  private boolean isSame(Token one, Token other) {
    return one.name().equals(other.name()) && embeddedIn(one).equals(embeddedIn(other));
  }

  private String embeddedIn(Token column) {
    return owners.contains(column.qualifier()) ? "" : column.qualifier();
  }

  /** Another statement may move a status on, but a revision is stored by the one that tests it. */
  private static boolean isState(Token column) {
    return (Guess.PROGRESS_COLUMN.matches(column.name())
            || Guess.PROGRESS_COLUMN.matches(column.spelling()))
        && !Guess.VERSION_IN_CONDITION.matches(column.name());
  }
}

package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The part of an upsert or a {@code MERGE} that updates a row which exists. */
public final class UpsertBranch {

  private static final Set<String> ENDS = Set.of("returning", "output");

  private final List<String> assignments;
  private final List<String> condition;
  private final List<String> result;

  UpsertBranch(List<String> qualified) {
    List<String> words =
        qualified.stream().map(name -> name.substring(name.lastIndexOf('.') + 1)).toList();
    int update = Math.max(0, words.indexOf("update"));
    List<String> branch =
        words.stream().skip(update).takeWhile(word -> !ENDS.contains(word)).toList();
    int matched = words.subList(0, update).lastIndexOf("matched");
    this.assignments = branch.stream().takeWhile(word -> !word.equals("where")).toList();
    this.condition =
        Stream.concat(
                words.subList(matched < 0 ? update : matched, update).stream(),
                branch.stream().skip(assignments.size()))
            .toList();
    this.result = words.subList(update + branch.size(), words.size());
  }

  /** Returns whether it tests a column that it sets, so that a second run can match no row. */
  public boolean endsOwnCondition() {
    return condition.equals(List.of("where", "false"))
        || condition.stream().anyMatch(column -> sets(column) && !acceptsSame(column));
  }

  private boolean sets(String column) {
    return Collections.indexOfSubList(assignments, List.of(column, "=")) >= 0;
  }

  /** A retry passes {@code stored.version <= excluded.version}. */
  private boolean acceptsSame(String column) {
    String text = String.join("", condition);
    return Stream.of("=", "<=", ">=").anyMatch(test -> text.contains(column + test + column));
  }

  /**
   * Returns whether the statement reports which branch it took, as {@code RETURNING xmax = 0} does.
   */
  public boolean showsInResult() {
    return result.stream()
        .anyMatch(word -> Set.of("xmax", "=", "is", "merge_action", "$action").contains(word));
  }

  public boolean readsClock() {
    return assignments.stream().anyMatch(LibraryName.SQL_CLOCK_FUNCTION::matches);
  }
}

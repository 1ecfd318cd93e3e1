package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Set;

/** The part of an upsert or a {@code MERGE} that updates a row which exists. */
public final class UpsertBranch {

  private static final Set<String> ENDS = Set.of("returning", "output");

  private final List<String> assignments;

  private final List<String> result;

  UpsertBranch(List<String> qualified) {
    List<String> words = qualified.stream().map(Words::afterLastDot).toList();
    int update = Math.max(0, words.indexOf("update"));
    List<String> branch =
        words.stream().skip(update).takeWhile(word -> !ENDS.contains(word)).toList();

    this.assignments = branch.stream().takeWhile(word -> !word.equals("where")).toList();

    this.result = words.subList(update + branch.size(), words.size());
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

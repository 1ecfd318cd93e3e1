package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The outline of an SQL statement, read from its tokens in any dialect. */
public final class StatementShape {

  private final List<String> words;

  public StatementShape(String text) {
    this.words =
        Tokenizer.tokens(text).stream()
            .map(token -> token.text().toLowerCase(Locale.ROOT))
            .toList();
  }

  public boolean inserts() {
    return words.indexOf("insert") == 0 || words.indexOf("merge") == 0;
  }

  /** Returns whether it is an update or an upsert. */
  public boolean updates() {
    return words.contains("update");
  }

  /** Returns whether it overwrites a row without the word {@code UPDATE}, as in SQLite and H2. */
  public boolean replaces() {
    return Collections.indexOfSubList(words, List.of("insert", "or", "replace")) == 0
        || (words.indexOf("merge") == 0 && !words.contains("using"));
  }

  /** Returns what an upsert does with a row that exists. */
  public UpsertBranch upsertBranch() {
    return new UpsertBranch(words);
  }

  public boolean writes() {
    return inserts() || deletes() || words.indexOf("update") == 0;
  }

  /** Returns whether it defines tables, or controls the session or its transaction. */
  public boolean changesNoRows() {
    return !words.isEmpty()
        && LibraryName.SQL_VERB_WITHOUT_ROWS.matches(words.get(0))
        && !words.contains("insert")
        && !updates();
  }

  /** Returns whether it adds or subtracts before its condition. */
  public boolean calculates() {
    return head().contains("+") || head().contains("-");
  }

  public boolean deletes() {
    return words.indexOf("delete") == 0;
  }

  /** Returns whether it is a soft delete, which sets a column such as {@code deleted_at}. */
  public boolean marksDeleted() {
    return words.indexOf("update") == 0 && Guess.SOFT_DELETE.matches(String.join(" ", head()));
  }

  public boolean updatesOneColumn() {
    return words.indexOf("update") == 0 && Collections.frequency(head(), "=") == 1;
  }

  /** Returns whether it sets {@code column}, which may be spelled like the field that holds it. */
  public boolean assigns(String column) {
    List<String> head = unqualified(head()).stream().map(Words::relaxed).toList();
    String name = Words.relaxed(column);
    return updates() && Collections.indexOfSubList(head, List.of(name, "=")) >= 0;
  }

  /** Returns the columns that an {@code UPDATE} sets; none for another statement. */
  public Set<String> updatedColumns() {
    List<String> head = words.indexOf("update") == 0 ? head() : List.of();
    Set<String> columns = new HashSet<>();
    for (int index = 1; index < head.size(); index++) {
      if (head.get(index).equals("=")) {
        String name = head.get(index - 1);
        columns.add(Words.afterLastDot(name));
      }
    }
    return columns;
  }

  /** Returns the columns that it sets to their old value plus or minus something. */
  public Set<String> addedColumns() {
    List<String> head = unqualified(head());
    return IntStream.range(3, head.size())
        .filter(sign -> head.get(sign).equals("+") || head.get(sign).equals("-"))
        .filter(sign -> head.get(sign - 2).equals("="))
        .filter(sign -> head.get(sign - 3).equals(head.get(sign - 1)))
        .mapToObj(sign -> head.get(sign - 1))
        .collect(Collectors.toSet());
  }

  private static List<String> unqualified(List<String> names) {
    return names.stream().map(Words::afterLastDot).toList();
  }

  /**
   * Returns the columns of an insert that gives way to a conflict on any unique key; none for other
   * statements. A conflict target that names no key is an error, so it shows that there is one.
   */
  public List<String> columnsOfAnyConflict() {
    boolean givesWay =
        words.indexOf("replace") == 0
            || (words.indexOf("insert") == 0
                && (words.indexOf("ignore") == 1
                    || Collections.indexOfSubList(words, List.of("on", "conflict", "do")) >= 0
                    || Collections.indexOfSubList(words, List.of("on", "duplicate")) >= 0));
    int open = words.indexOf("(");
    int close = words.indexOf(")");
    return givesWay && open >= 0 && open < close && words.indexOf("values") == close + 1
        ? words.subList(open + 1, close).stream().filter(word -> !word.equals(",")).toList()
        : List.of();
  }

  public boolean readsSeveralTables() {
    return words.contains("join") || Collections.frequency(words, "from") > 1;
  }

  /** Returns whether it may have a result whatever is stored, as a count or an upsert has. */
  public boolean mayAlwaysAnswer() {
    return writes()
        ? inserts() && updates()
        : !words.contains("from") || words.subList(0, words.indexOf("from")).contains("(");
  }

  /** Returns the column of a query that selects exactly one. */
  public Optional<String> onlyColumn() {
    return words.indexOf("from") == 2 && !words.get(1).equals("*")
        ? Optional.of(words.get(1))
        : Optional.empty();
  }

  /** Returns the {@code WHERE} clause; the empty string if there is none. */
  public String condition() {
    return String.join(" ", words.subList(head().size(), words.size()));
  }

  private List<String> head() {
    return words.contains("where") ? words.subList(0, words.indexOf("where")) : words;
  }

  /** Returns whether it is a query for the next value of a sequence. */
  public boolean drawsFromSequence() {
    return !writes()
        && (unqualified(words).contains("nextval")
            || Collections.indexOfSubList(words, List.of("next", "value", "for")) >= 0);
  }

  /** Returns the stored procedure that it calls. */
  public Optional<String> procedure() {
    return unqualified(words).stream()
        .dropWhile(word -> !Set.of("call", "exec", "execute", "begin").contains(word))
        .skip(1)
        .findFirst();
  }
}

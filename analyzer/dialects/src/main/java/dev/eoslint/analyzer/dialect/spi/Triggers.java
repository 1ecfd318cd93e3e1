package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The words by which a dialect recognises its files and code, from the cheapest test to the finest.
 *
 * @param configuration a configuration file is parsed if it contains one of these strings
 * @param source a source file is tokenised if it contains one of these strings
 * @param clients simple names of the types and methods that create or use clients; a tokenised file
 *     with one of them has entry points
 * @param hints further names and strings that make a method worth executing
 */
public record Triggers(
    List<String> configuration, List<String> source, List<String> clients, List<String> hints) {
  /** For a dialect that only models code that other dialects lead to. */
  public static final Triggers NONE = new Triggers(List.of(), List.of(), List.of(), List.of());

  private static final List<String> TABLE = DataTable.lines(Triggers.class, "triggers.txt");

  /** Returns the words in a section of {@code triggers.txt}. */
  public static Triggers listed(String section) {
    List<String> rows = DataTable.section(TABLE, section);
    return new Triggers(
        words(rows, "configuration: "),
        words(rows, "source: "),
        words(rows, "clients: "),
        words(rows, "hints: "));
  }

  private static List<String> words(List<String> rows, String kind) {
    return rows.stream()
        .filter(row -> row.startsWith(kind))
        .flatMap(row -> Stream.of(row.substring(kind.length()).split(", ", -1)))
        .toList();
  }

  /** Returns the words of all, in their order. */
  public static Triggers union(List<Triggers> all) {
    return new Triggers(
        wordsOf(all, Triggers::configuration),
        wordsOf(all, Triggers::source),
        wordsOf(all, Triggers::clients),
        wordsOf(all, Triggers::hints));
  }

  private static List<String> wordsOf(List<Triggers> all, Function<Triggers, List<String>> kind) {
    return all.stream().map(kind).flatMap(List::stream).distinct().toList();
  }
}

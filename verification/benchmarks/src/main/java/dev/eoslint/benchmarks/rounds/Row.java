package dev.eoslint.benchmarks.rounds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A line of a tab-separated file whose first line names the columns. */
public final class Row {

  private final String place;
  private final List<String> columns;
  private final List<String> cells;

  private Row(String place, List<String> columns, String line) {
    this.place = place;
    this.columns = columns;
    this.cells = cells(line);
    if (cells.size() != columns.size()) {
      throw malformed("%d columns instead of %d".formatted(cells.size(), columns.size()));
    }
  }

  /** Reads the rows of a file. One that does not exist has none. */
  public static List<Row> read(Path file) throws IOException {
    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
    return IntStream.range(1, lines.size())
        .filter(i -> !lines.get(i).isBlank())
        .mapToObj(i -> new Row(file + ":" + (i + 1), cells(lines.get(0)), lines.get(i)))
        .toList();
  }

  private static List<String> cells(String line) {
    return List.of(line.split("\t", -1));
  }

  boolean has(String column) {
    return columns.contains(column);
  }

  /** Returns the cell in a column. */
  public String text(String column) {
    if (!columns.contains(column)) {
      throw malformed("no column '" + column + "'");
    }
    return cells.get(columns.indexOf(column));
  }

  /** Returns the number in a column. */
  public int number(String column) {
    if (!text(column).matches("[0-9]{1,9}")) {
      throw malformed("'%s' is not a number".formatted(text(column)));
    }
    return Integer.parseInt(text(column));
  }

  String oneOf(String column, Collection<String> words) {
    if (!words.contains(text(column))) {
      throw malformed("'%s' is not one of %s".formatted(text(column), new TreeSet<>(words)));
    }
    return text(column);
  }

  IllegalArgumentException malformed(String fault) {
    return new IllegalArgumentException(place + ": " + fault + ".");
  }
}

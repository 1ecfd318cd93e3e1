package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The calls of libraries that declare a checked exception, as {@code checked-exceptions.txt} lists
 * them.
 */
public final class CheckedCalls {
  private record Row(Pattern call, String exception) {}

  private static final List<Row> TABLE =
      DataTable.lines(CheckedCalls.class, "checked-exceptions.txt").stream()
          .map(line -> line.split(" +", 2))
          .map(words -> new Row(Pattern.compile(words[0]), words[1]))
          .toList();

  private CheckedCalls() {}

  /** Returns the exception of a method or constructor of the qualified {@code type}. */
  public static Optional<String> exceptionOf(String type, String method) {
    String call = type + "." + method;
    return TABLE.stream()
        .filter(row -> row.call().matcher(call).matches())
        .map(Row::exception)
        .findFirst();
  }
}

package dev.eoslint.stores;

import java.util.ArrayList;
import java.util.List;

/**
 * What a run of a generated service has committed.
 *
 * @param consumed the sum of the offsets
 * @param rows those of all databases, without generated keys and the tables of tools
 */
record Result(int consumed, List<String> sent, List<String> rows) {

  long count(String partOfRow) {
    return rows.stream().filter(row -> row.contains(partOfRow)).count();
  }

  /** Returns the result without the order of its records, which several consumers do not keep. */
  Result unordered() {
    return new Result(consumed, sent.stream().sorted().toList(), rows);
  }

  /** Returns in words what sets it apart from another result. */
  String differenceFrom(Result other) {
    List<String> surplus = lines();
    other.lines().forEach(surplus::remove);
    List<String> missing = other.lines();
    lines().forEach(missing::remove);
    return surplus.isEmpty() && missing.isEmpty()
        ? "sends in the order " + sent
        : "has %s in place of %s".formatted(surplus, missing);
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("offset " + consumed));
    lines.addAll(sent);
    lines.addAll(rows);
    return lines;
  }
}

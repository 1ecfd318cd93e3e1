package dev.eoslint.analyzer.knowledge.library;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a kind of client throws during an outage, as a row of {@code outages.txt}.
 *
 * @param rare the failures that only matter where a handler singles them out
 */
public record ClientFailures(Pattern client, List<String> usual, List<String> rare) {

  private static final List<ClientFailures> TABLE =
      DataTable.lines(ClientFailures.class, "outages.txt").stream()
          .map(ClientFailures::parse)
          .toList();

  /** Returns the row of a client, given as its qualified type and the name of the call. */
  public static Optional<ClientFailures> of(String client) {
    return TABLE.stream().filter(row -> row.client().matcher(client).find()).findFirst();
  }

  private static ClientFailures parse(String line) {
    List<String> words = List.of(line.split(" +", -1));
    int end = words.contains(";") ? words.indexOf(";") : words.size();
    return new ClientFailures(
        Pattern.compile(words.get(0)),
        words.subList(1, end),
        words.stream().skip(end + 1L).toList());
  }
}

package dev.eoslint.analyzer.project.version;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.model.Framework;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The releases of a framework or client that its dialect models. An end without a minor version
 * stands for the whole major version, and patch releases do not count.
 *
 * @param name what users call it
 * @param oldest the first release, such as {@code 2.3} or {@code 2}
 * @param newest the last release, likewise
 * @param artifact the artifact that has its version, stated or implied
 * @param users matches the dependencies that show that it is used with Kafka
 * @param frameworks those whose behavior it decides; the table has {@code *} for all
 */
public record SupportedRange(
    String name,
    String oldest,
    String newest,
    String artifact,
    Pattern users,
    Set<Framework> frameworks) {

  /** All ranges. A framework stands before those whose versions it implies. */
  public static final List<SupportedRange> ALL =
      DataTable.lines(SupportedRange.class, "supported-ranges.tsv").stream()
          .map(SupportedRange::of)
          .toList();

  private static SupportedRange of(String row) {
    String[] cells = row.split("\t", -1);
    Stream<Framework> frameworks =
        cells[5].equals("*")
            ? Stream.of(Framework.values())
            : Stream.of(cells[5].split(" ", -1)).map(Framework::valueOf);
    return new SupportedRange(
        cells[0],
        cells[1],
        cells[2],
        cells[3],
        Pattern.compile(cells[4]),
        frameworks.collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns whether {@code version} is before the range. */
  public boolean startsAfter(KafkaVersion version) {
    return !version.isMinorOrLater(end(oldest, 0));
  }

  /** Returns whether {@code version} is in the range. */
  public boolean contains(KafkaVersion version) {
    return !startsAfter(version) && end(newest, Integer.MAX_VALUE).isMinorOrLater(version);
  }

  private static KafkaVersion end(String written, int minorIfAbsent) {
    return KafkaVersion.parse(written)
        .orElseGet(() -> KafkaVersion.of(Integer.parseInt(written), minorIfAbsent));
  }

  /** Returns the range for people: {@code 2.3 to 4}. */
  public String span() {
    return oldest + " to " + newest;
  }
}

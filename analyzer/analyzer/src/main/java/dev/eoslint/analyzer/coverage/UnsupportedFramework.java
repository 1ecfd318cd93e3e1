package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.source.FileKind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A row of {@code unsupported-frameworks.tsv}, whose header describes the columns.
 *
 * @param name the name that reports use
 * @param artifacts the dependencies that connect a broker-neutral framework to Kafka
 */
record UnsupportedFramework(
    String name, List<TypeMarker> types, List<SettingMarker> settings, List<String> artifacts) {

  private static final String TABLE = "unsupported-frameworks.tsv";
  private static final String BROKER_NEUTRAL = "?";

  static List<UnsupportedFramework> load() {
    return DataTable.lines(UnsupportedFramework.class, TABLE).stream()
        .map(UnsupportedFramework::parse)
        .toList();
  }

  private static UnsupportedFramework parse(String row) {
    String[] columns = row.split("\t", -1);
    return new UnsupportedFramework(
        columns[0],
        items(columns[1]).flatMap(TypeMarker::parse).toList(),
        items(columns[2]).map(SettingMarker::parse).toList(),
        items(columns[3]).toList());
  }

  private static Stream<String> items(String column) {
    return column.equals("-") ? Stream.empty() : Stream.of(column.split(" ", -1));
  }

  /** A type whose import shows that the framework is used. */
  record TypeMarker(String rootPackage, String type, boolean brokerNeutral) {
    private static Stream<TypeMarker> parse(String item) {
      String[] parts = item.replace(BROKER_NEUTRAL, "").split(":", -1);
      return Stream.of(parts[1].split(",", -1))
          .map(type -> new TypeMarker(parts[0], type, item.startsWith(BROKER_NEUTRAL)));
    }
  }

  /**
   * A configuration entry that shows that the framework is used.
   *
   * @param key consecutive segments of the entry's key
   * @param value how the entry's value starts
   * @param segments the parts of {@code key}
   */
  record SettingMarker(String key, String value, List<String> segments, boolean brokerNeutral) {
    private static SettingMarker parse(String item) {
      String entry = item.replace(BROKER_NEUTRAL, "");
      String[] parts = entry.split("=", 2);
      return new SettingMarker(
          parts[0],
          parts.length > 1 ? parts[1] : "",
          List.of(parts[0].split("\\.", -1)),
          item.startsWith(BROKER_NEUTRAL));
    }

    boolean mentionsKafka() {
      return (key + value).toLowerCase(Locale.ROOT).contains("kafka");
    }

    /**
     * Returns whether a file is worth parsing. Only YAML spreads these keys over several levels.
     */
    boolean mayOccurIn(String text, FileKind kind) {
      return text.contains(value)
          && (text.contains(key)
              || (kind == FileKind.YAML
                  && segments.stream().allMatch(segment -> isYamlKey(segment, text))));
    }

    private static boolean isYamlKey(String segment, String text) {
      return Stream.of(":", ".", " :", "\":", "':").anyMatch(end -> text.contains(segment + end));
    }

    /** Logger names repeat the packages of frameworks that an application need not use. */
    boolean matches(ConfigEntry entry) {
      return entry.value().startsWith(value)
          && ("." + entry.key() + ".").contains("." + key + ".")
          && !entry.key().startsWith("log");
    }
  }
}

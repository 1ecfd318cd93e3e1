package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics that a connector names, as far as its keys are those of Connect or of a known class.
 */
final class ConnectorTopics {

  private static final int MAX_TOPICS = 5_000;

  private ConnectorTopics() {}

  /** Returns a gap for each list of the connector whose topics are too many to be read. */
  static Stream<CoverageGap> gaps(Connector connector) {
    ConnectConfig properties = connector.properties();
    return Stream.of("topics", "topic", "kafka.topic", "table.include.list")
        .filter(key -> properties.text(key).filter(ConnectorTopics::isTooLong).isPresent())
        .flatMap(key -> properties.get(key).stream())
        .map(list ->
            new CoverageGap(
                list.site(),
                CoverageGap.Kind.UNREADABLE_FILE,
                "The topics of this connector count as unknown: %s has more than %d entries."
                    .formatted(list.spelling(), MAX_TOPICS),
                "Split the connector, or review its topics manually."));
  }

  private static boolean isTooLong(String list) {
    return list.chars().filter(character -> character == ',').count() >= MAX_TOPICS;
  }

  static List<Value> read(Connector connector) {
    return names(connector, "topics", UnaryOperator.identity());
  }

  static List<Value> written(Connector connector) {
    ConnectConfig properties = connector.properties();
    if (mayReroute(properties) || connector.is(Connector.MIRROR)) {
      return List.of(Value.unknown());
    } else if (connector.isDebeziumSource()) {
      // Only these connectors name a topic after the entry as it is written.
      return properties
          .text("topic.prefix")
          .filter(any -> LibraryName.DEBEZIUM_RELATIONAL_CONNECTOR.matches(connector.type()))
          .map(prefix -> names(connector, "table.include.list", table -> prefix + "." + table))
          .orElseGet(() -> List.of(Value.unknown()));
    }
    return names(
        connector,
        properties.get("kafka.topic").isPresent() ? "kafka.topic" : "topic",
        UnaryOperator.identity());
  }

  private static boolean mayReroute(ConnectConfig properties) {
    return properties.get("topic.naming.strategy").isPresent()
        || properties.stripped("transforms.").stream()
            .filter(setting -> setting.key().endsWith(".type"))
            .map(setting -> setting.value().display())
            .anyMatch(type ->
                type.contains("Rout") || !LibraryName.STANDARD_TRANSFORMATION.matches(type));
  }

  /** An entry that is a pattern gives an unknown topic. */
  private static List<Value> names(Connector connector, String key, UnaryOperator<String> topic) {
    ConnectConfig properties = connector.properties();
    Site site = properties.get(key).map(Setting::site).orElseGet(connector::site);
    return properties.text(key).stream()
        .filter(list -> !isTooLong(list))
        .flatMap(list -> Stream.of(list.split(",")))
        .map(String::strip)
        .map(name ->
            LibraryName.TOPIC_NAME.matches(name)
                ? Value.known(topic.apply(name), site)
                : Value.unknown(site))
        .distinct()
        .collect(
            Collectors.collectingAndThen(
                Collectors.toList(),
                found -> found.isEmpty() ? List.of(Value.unknown(site)) : found));
  }
}

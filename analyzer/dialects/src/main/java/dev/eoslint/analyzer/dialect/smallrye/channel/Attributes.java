package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.config.microprofile.ProfileProperties;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The attributes of one channel in one profile.
 *
 * <p>Source: {@code ConnectorConfig} and {@code ConfigHelper} of SmallRye. The channel's own keys
 * beat those of the connector, which beat the {@code kafka.*} keys that Quarkus passes on.
 */
record Attributes(Direction direction, String channel, ProfileProperties properties) {

  static final String KAFKA_CONNECTOR = "smallrye-kafka";

  private static final List<String> SHARED =
      List.of("kafka.", "mp.messaging.connector." + KAFKA_CONNECTOR + ".");

  String prefix() {
    return direction.prefix(channel);
  }

  /** Returns an attribute that is set for this channel alone. */
  Optional<ConfigProperty> own(String attribute) {
    return properties.find(prefix() + attribute);
  }

  /** Returns all attributes that are set for this channel alone. */
  Map<String, ConfigProperty> own() {
    return properties.under(prefix());
  }

  /** Returns the attribute that takes effect. */
  Optional<ConfigProperty> find(String attribute) {
    return own(attribute)
        .or(() ->
            SHARED.stream()
                .flatMap(shared -> properties.find(shared + attribute).stream())
                .reduce((weaker, stronger) -> stronger));
  }

  /** Returns the attributes that all Kafka channels share, as they take effect. */
  Map<String, ConfigProperty> shared() {
    Map<String, ConfigProperty> shared = new TreeMap<>();
    SHARED.forEach(prefix -> shared.putAll(properties.under(prefix)));
    return shared;
  }

  /** Returns the topics. Without a setting, the channel's name at {@code use} is the topic. */
  Stream<Value> topics(Site use) {
    if (own("pattern").filter(pattern -> !pattern.is("false")).isPresent()) {
      return Stream.of(Value.unknown(use));
    }
    Optional<ConfigProperty> list = own("topics");
    Optional<String> names = list.flatMap(property -> property.value().text());
    if (list.isPresent() && names.isPresent()) {
      return Stream.of(names.get().split(","))
          .map(name -> Value.known(name.strip(), list.get().site()));
    }
    return Stream.of(
        list.or(() -> own("topic"))
            .map(ConfigProperty::value)
            .orElseGet(() -> Value.known(channel, use)));
  }

  /** Returns where the first key of the channel is written, in a file if one has it. */
  Optional<Site> beginning() {
    return own().values().stream()
        .map(ConfigProperty::site)
        .min(
            Comparator.<Site, Boolean>comparing(site -> !MicroProfileConfig.reads(site.file()))
                .thenComparing(Comparator.naturalOrder()));
  }
}

package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.model.IgnoredSetting;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Finds keys of Kafka that are written where the client of a channel does not read them. */
final class MisplacedKeys {

  private static final List<String> GROUPS =
      List.of("consumer.", "producer.", "kafka.", "properties.", "configuration.");

  private MisplacedKeys() {}

  /**
   * Returns the settings that seem to be meant for a channel.
   *
   * @param isKey tells whether the client of the channel has a key
   */
  static List<IgnoredSetting> of(Attributes attributes, Predicate<String> isKey) {
    Map<String, String> reasons = new LinkedHashMap<>();
    for (String group : GROUPS) {
      reasons.put(
          attributes.prefix() + group,
          "Kafka's keys follow the name of the channel directly, with no '%s' in between."
              .formatted(group));
    }
    reasons.put(
        attributes.direction().opposite().prefix(attributes.channel()),
        "It is written for the opposite direction of the channel.");
    reasons.put(
        "quarkus.kafka.", "Quarkus passes a key on to Kafka only if it starts with 'kafka.'.");
    List<IgnoredSetting> ignored = new ArrayList<>();
    reasons.forEach((prefix, reason) ->
        attributes
            .properties()
            .under(prefix)
            .forEach((key, property) -> {
              if (isKey.test(key)) {
                ignored.add(new IgnoredSetting(property.asSetting(key), reason, true));
              }
            }));
    return ignored;
  }
}

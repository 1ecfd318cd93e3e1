package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.ClientRole;
import java.util.List;
import java.util.Optional;

/**
 * The settings that a consumer is assumed to get from outside its code, as its application defines
 * no others for it. They support no error and no verdict.
 *
 * @param reader the {@linkplain Consumer#creation creation} of the consumer that reads the records
 * @param source the consumer that the settings alone describe
 */
public record AssumedSettings(Site reader, Consumer source) {
  /** Returns the settings that a reader may get, if it does not matter for {@code key} which. */
  @Internal
  public static List<Consumer> agreeingOn(
      String key, Consumer reader, KafkaApplication application) {
    List<Consumer> sources =
        application.consuming().assumedSettings().stream()
            .filter(assumed -> assumed.reader().equals(reader.creation()))
            .map(AssumedSettings::source)
            .toList();
    Optional<String> byDefault =
        application
            .keys()
            .defaultOf(ClientRole.CONSUMER, key, application.versions().at(reader.creation()));
    long values =
        sources.stream()
            .map(
                source ->
                    source
                        .configs()
                        .get(0)
                        .lastSetting(key)
                        .map(setting -> setting.value().textByDefault())
                        .orElse(byDefault))
            .distinct()
            .count();
    return values == 1 ? sources : List.of();
  }
}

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
 * @param searched the only key that they count for, if a search for that key has found them
 * @param module that of the reader. Applications that share its code each have a consumer there
 */
public record AssumedSettings(
    Site reader, Consumer source, Optional<String> searched, Optional<ApplicationModule> module) {

  /** Creates settings that count for all keys. */
  public AssumedSettings(Site reader, Consumer source) {
    this(reader, source, Optional.empty(), Optional.empty());
  }

  /** Returns these settings for the reader of one module. */
  public AssumedSettings in(ApplicationModule owner) {
    return new AssumedSettings(reader, source, searched, Optional.of(owner));
  }

  private boolean isFor(Consumer consumer) {
    return reader.equals(consumer.creation()) && module.map(consumer.module()::equals).orElse(true);
  }

  /** Returns whether a search for {@code key} has found the settings of a reader. */
  public static boolean areSearched(String key, Consumer reader, KafkaApplication application) {
    return application.consuming().assumedSettings().stream()
        .anyMatch(assumed -> assumed.isFor(reader) && assumed.searched().equals(Optional.of(key)));
  }

  /** Returns the settings that a reader may get, if it does not matter for {@code key} which. */
  public static List<Consumer> agreeingOn(
      String key, Consumer reader, KafkaApplication application) {
    List<Consumer> sources =
        application.consuming().assumedSettings().stream()
            .filter(assumed -> assumed.isFor(reader))
            .filter(assumed -> assumed.searched().map(key::equals).orElse(true))
            .map(AssumedSettings::source)
            .toList();
    Optional<String> byDefault =
        application
            .keys()
            .defaultOf(ClientRole.CONSUMER, key, application.versions().at(reader.creation()));
    long values =
        sources.stream()
            .map(source ->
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

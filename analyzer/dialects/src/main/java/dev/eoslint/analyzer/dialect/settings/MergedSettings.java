package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.UnseenInput;
import java.util.List;

/**
 * Assumes that the settings which a user may add to those of a transactional pipeline leave its
 * guarantee alone.
 *
 * <p>Code that configures a consumer itself and then calls {@code props.putAll(overrides)} offers
 * the overrides for tuning. A deployment that passes none runs with what the code shows.
 *
 * @param known the settings of all clients
 * @param unused the files and maps that no client is seen to get, which may be the overrides
 */
record MergedSettings(Restatements restatements, List<Setting> known, List<UnusedSettings> unused) {
  private static final List<String> KEYS = List.of("enable.auto.commit", "isolation.level");

  /** Makes that assumption for the consumers of the pipelines with a transaction. */
  void assumeIn(FactCollector facts) {
    facts.pipelines().stream()
        .filter(PipelineFact::hasTransaction)
        .flatMap(pipeline -> pipeline.consumer().stream())
        .forEach(consumer ->
            consumer.configure(consumer.configs().stream().map(this::assumed).toList()));
  }

  /** Returns whether code makes the settings itself, and all that is unknown are overrides. */
  static boolean areOwnWithOverrides(ClientConfig config) {
    boolean isOwn =
        KEYS.stream().anyMatch(config::mentions)
            || (config.mentions(UnusedSettings.GROUP_ID) && config.mentions("bootstrap.servers"));
    return isOwn && config.unseen().filter(UnseenInput::merged).isPresent();
  }

  private ClientConfig assumed(ClientConfig config) {
    return areOwnWithOverrides(config)
            && KEYS.stream().noneMatch(key -> !config.mentions(key) && isStatedElsewhere(key))
        ? config.withOnlyUnread("the map that is merged into the settings")
        : config;
  }

  private boolean isStatedElsewhere(String key) {
    return unused.stream().anyMatch(settings -> settings.config().mentions(key))
        || restatements.placeOf(key, known).isPresent();
  }
}

package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What the profiles of the clients tell of the places where their settings are written. */
final class SettingPlaces {

  /** One value of one key of one client, in whichever profile it is written. */
  record Choice(String module, Site client, String key, String value) {}

  private final Map<Site, Boolean> local = new HashMap<>();
  private final Map<Site, Choice> choices = new HashMap<>();

  SettingPlaces(KafkaApplication application) {
    application
        .clients()
        .forEach(client -> client.configs().forEach(config -> add(client, config)));
  }

  private void add(Client client, ClientConfig config) {
    for (Setting setting : config.settings()) {
      local.merge(
          setting.site(), Environments.isLocal(client, config, setting.key()), Boolean::logicalAnd);
      if (client.configs().size() > 1
          && config.lastSetting(setting.key()).filter(setting::equals).isPresent()) {
        choices.putIfAbsent(
            setting.site(),
            new Choice(
                client.module().root(),
                client.creation(),
                setting.key(),
                setting.value().display()));
      }
    }
  }

  /** Returns whether {@code place} is a setting that holds only in local use or tests. */
  boolean isLocal(Site place) {
    return local.getOrDefault(place, false);
  }

  /** Returns what {@code place} sets, if it is a setting of a client with several profiles. */
  Optional<Choice> choiceAt(Site place) {
    return Optional.ofNullable(choices.get(place));
  }
}

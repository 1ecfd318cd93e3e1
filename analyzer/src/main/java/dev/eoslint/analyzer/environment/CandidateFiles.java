package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Property files of which a client loads one, such as one for each region. The interpreter sees
 * their join, and each is then judged as a profile is.
 *
 * @param byPath the content of each, in the order of the paths
 */
public record CandidateFiles(Map<String, ConfigMap> byPath) {

  ConfigMap joined() {
    return byPath.values().stream().reduce(ConfigMap::joinedWith).orElseThrow();
  }

  /** Returns one configuration for each file, if {@code config} has entries of these. */
  public List<ClientConfig> separate(ClientConfig config) {
    return config.profile().isEmpty() && config.settings().stream().anyMatch(this::isEntry)
        ? byPath.entrySet().stream()
            .map(
                file ->
                    with(file.getValue(), Stages.nameOf(file.getKey(), byPath.keySet()), config))
            .toList()
        : List.of(config);
  }

  /** An entry that code has changed or may override since the load is not the file's own. */
  private boolean isEntry(Setting setting) {
    ConfigMap.Entry entry = joined().entries().get(setting.key());
    return entry != null
        && entry.site().equals(setting.site())
        && entry.conditional() == setting.conditional()
        && entry.value().asValue().sameMeaning(setting.value());
  }

  private ClientConfig with(ConfigMap file, String stage, ClientConfig config) {
    List<Setting> settings = new ArrayList<>();
    for (Setting setting : config.settings()) {
      ConfigMap.Entry own = file.entries().get(setting.key());
      if (!isEntry(setting)) {
        settings.add(setting);
      } else if (own != null) {
        settings.add(
            new Setting(setting.key(), own.value().asValue(), own.site(), own.spelling(), false));
      }
    }
    return new ClientConfig(
        config.role(),
        settings,
        config.ignored(),
        config.frameworkDefaults(),
        config.complete(),
        Optional.of(stage),
        file.entries().values().stream().map(ConfigMap.Entry::site).findFirst(),
        config.naming(),
        config.unreadSource(),
        config.unseen());
  }
}

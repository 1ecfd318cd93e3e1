package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Files of which a client loads one, such as one for each region. The interpreter sees their join,
 * and each is then judged as a profile is.
 *
 * @param byPath the content of each, in the order of the paths
 */
public record CandidateFiles(Map<String, ConfigMap> byPath, ConfigMap joined) {

  public CandidateFiles(Map<String, ConfigMap> byPath) {
    this(byPath, byPath.values().stream().reduce(ConfigMap::joinedWith).orElseThrow());
  }

  /** Returns one configuration for each file, if {@code config} has entries of these. */
  public List<ClientConfig> separate(ClientConfig config) {
    return config.profile().isEmpty()
            && config.settings().stream().anyMatch(setting -> keyOf(setting).isPresent())
        ? byPath.entrySet().stream()
            .map(file ->
                with(file.getValue(), Stages.nameOf(file.getKey(), byPath.keySet()), config))
            .toList()
        : List.of(config);
  }

  /**
   * Returns the key that a setting has in the files. One that code has changed or may override
   * since the load has none.
   */
  private Optional<String> keyOf(Setting setting) {
    return joined.entries().entrySet().stream()
        .filter(each ->
            each.getValue().site().contains(setting.site())
                && each.getValue().conditional() == setting.conditional()
                && each.getValue().value().asValue().sameMeaning(setting.value()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private ClientConfig with(ConfigMap file, String stage, ClientConfig config) {
    List<Setting> settings = new ArrayList<>();
    for (Setting setting : config.settings()) {
      Optional<String> key = keyOf(setting);
      ConfigMap.Entry own = key.map(file.entries()::get).orElse(null);
      if (key.isEmpty()) {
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
        beginningIn(file, config),
        config.naming(),
        config.unreadSource(),
        config.unseen());
  }

  /**
   * A missing key belongs beside those that the client gets as they are. Code that picks single
   * values must add it itself.
   */
  private Optional<Site> beginningIn(ConfigMap file, ClientConfig config) {
    Set<String> copied =
        config.settings().stream()
            .flatMap(setting -> keyOf(setting).filter(key -> key.endsWith(setting.key())).stream())
            .collect(Collectors.toSet());
    return file.entries().entrySet().stream()
        .filter(each -> copied.contains(each.getKey()))
        .map(each -> each.getValue().site())
        .findFirst()
        .or(config::beginning);
  }
}

package dev.eoslint.analyzer.dialect.spring.boot;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Converts between configurations, of which there is one per profile, and the single map that
 * application code passes around.
 */
public final class ProfileMaps {

  static final String SERVERS = "bootstrap.servers";

  private ProfileMaps() {}

  /** Returns the map that holds in any of {@code configs} and is built at {@code site}. */
  public static ConfigMap of(List<ClientConfig> configs, Site site) {
    return of(configs, site, config -> config.naming().isPresent() || isFromBoot(config));
  }

  /** Returns the same for a map that Boot builds, which holds its defaults. */
  static ConfigMap builtByBoot(List<ClientConfig> configs, Site site) {
    return of(configs, site, config -> true);
  }

  private static ConfigMap of(
      List<ClientConfig> configs, Site site, Predicate<ClientConfig> hasDefaults) {
    ConfigMap map =
        join(configs.stream()
                .map(config ->
                    (hasDefaults.test(config) ? defaultsOf(config, site) : ConfigMap.empty())
                        .withAll(map(config.settings(), config.complete())))
                .toList())
            .beginningAt(site);
    // Boot always writes the servers, by default localhost.
    return map.entries().containsKey(SERVERS)
        ? map
        : map.with(
            SERVERS,
            new ConfigMap.Entry(
                AbstractValue.opaque(),
                site,
                BootSettings.SERVERS,
                false,
                false,
                false,
                Optional.of(AbstractValue.known("localhost:9092", site))));
  }

  /** Returns what {@code KafkaProperties} puts for the keys that {@code config} lacks. */
  private static ConfigMap defaultsOf(ClientConfig config, Site site) {
    FrameworkDefault isolation = BootSettings.BOOT_ISOLATION;
    // The properties that choose the classes are not followed.
    List<ConfigMap.Entry> presets =
        switch (config.role()) {
          case CONSUMER ->
              List.of(
                  ConfigMap.Entry.ofPreset(
                      isolation.key(), AbstractValue.known(isolation.value(), site), site),
                  ConfigMap.Entry.ofPreset("key.deserializer", AbstractValue.opaque(), site),
                  ConfigMap.Entry.ofPreset("value.deserializer", AbstractValue.opaque(), site));
          case PRODUCER ->
              List.of(
                  ConfigMap.Entry.ofPreset("key.serializer", AbstractValue.opaque(), site),
                  ConfigMap.Entry.ofPreset("value.serializer", AbstractValue.opaque(), site));
          case STREAMS, ADMIN -> List.of();
        };
    ConfigMap map = ConfigMap.empty();
    for (ConfigMap.Entry preset : presets) {
      map = config.mentions(preset.spelling()) ? map : map.with(preset.spelling(), preset);
    }
    return map;
  }

  static ConfigMap map(List<Setting> settings, boolean complete) {
    ConfigMap map = ConfigMap.empty();
    for (Setting setting : settings) {
      map =
          map.with(
              setting.key(),
              new ConfigMap.Entry(
                  AbstractValue.of(setting.value()),
                  setting.site(),
                  setting.spelling(),
                  setting.conditional()));
    }
    return complete ? map : map.incomplete();
  }

  static ConfigMap join(List<ConfigMap> maps) {
    return maps.stream()
        .reduce((left, right) -> (ConfigMap) HeapObject.join(left, right))
        .orElseThrow();
  }

  static ConfigMap withoutCommonProperties(ConfigMap map) {
    Map<String, ConfigMap.Entry> entries = new LinkedHashMap<>(map.entries());
    entries
        .values()
        .removeIf(entry ->
            entry.spelling().startsWith(BootSettings.COMMON)
                || entry.spelling().equals(BootSettings.SERVERS));
    return new ConfigMap(entries, map.complete(), map.others(), map.beginning(), map.unseen());
  }

  /** Returns whether {@code config} started as a map that Spring Boot built. */
  private static boolean isFromBoot(ClientConfig config) {
    return config.settings().stream().anyMatch(ProfileMaps::isFromBoot);
  }

  private static boolean isFromBoot(Setting setting) {
    return !setting.spelling().equals(setting.key())
        && setting.spelling().toLowerCase(Locale.ROOT).startsWith("spring.kafka.");
  }

  /** Separates the profiles again: each entry that came from Boot gets its value in each. */
  public static List<ClientConfig> split(ClientConfig joined, SpringEnvironment environment) {
    List<ClientConfig> boot =
        joined.role() == ClientRole.CONSUMER
            ? BootSettings.consumers(environment)
            : BootSettings.producerProperties(environment);
    return InjectedProfiles.separate(split(joined, boot), environment);
  }

  private static List<ClientConfig> split(ClientConfig joined, List<ClientConfig> boot) {
    if (!joined.complete() || !isFromBoot(joined)) {
      return List.of(joined);
    }
    return boot.stream()
        .map(profile ->
            new ClientConfig(
                joined.role(),
                joined.settings().stream()
                    .flatMap(setting ->
                        isUnchanged(setting, boot)
                            ? profile.lastSetting(setting.key()).stream()
                            : Stream.of(setting))
                    .toList(),
                profile.ignored(),
                profile.frameworkDefaults(),
                true,
                profile.profile(),
                joined.beginning(),
                profile.naming()))
        .toList();
  }

  /** Code can overwrite an entry on some paths only, which leaves its spelling as it was. */
  private static boolean isUnchanged(Setting setting, List<ClientConfig> boot) {
    List<Value> values =
        boot.stream()
            .flatMap(config -> config.lastSetting(setting.key()).stream())
            .map(Setting::value)
            .toList();
    return isFromBoot(setting)
        && !values.isEmpty()
        && Value.oneOf(values).sameMeaning(setting.value());
  }
}

package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ConfigMap.Entry;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the configuration of a client out of the map that it is created with. */
public final class ConfigView {

  private static final String SERVERS = "bootstrap.servers";

  private ConfigView() {}

  /**
   * Returns the configuration that {@code map} holds now, unknown when it cannot be seen.
   *
   * <p>Kafka creates no client without servers. A map without them is a sketch, or code that was
   * not run adds them, so its defaults are only assumed.
   */
  public static ClientConfig of(
      ClientRole role, AbstractValue map, State state, List<FrameworkDefault> frameworkDefaults) {
    Optional<ConfigMap> known = ConfigMap.of(map, state);
    if (known.isEmpty()) {
      return ClientConfig.unknown(role).withUnseen(map.lostAt().map(UnseenInput::at));
    }
    ClientConfig config = of(role, known.get(), frameworkDefaults);
    if (config.settings().isEmpty()) {
      return config.asIncomplete();
    }
    return config.mentions(SERVERS)
        ? config
        : config.withUnreadSource("the code that adds " + SERVERS);
  }

  /** Returns the configuration of a client that gets {@code map} and nothing else. */
  public static ClientConfig of(
      ClientRole role, ConfigMap map, List<FrameworkDefault> frameworkDefaults) {
    return new ClientConfig(
            role,
            settings(map),
            List.of(),
            frameworkDefaults,
            map.complete(),
            Optional.empty(),
            map.beginning())
        .withUnseen(map.unseen());
  }

  /** Returns the configuration that the constructor of a plain client is given. */
  public static ClientConfig of(ClientRole role, Invocation creation) {
    return of(role, creation.argumentOrOpaque(0), creation.state(), List.of());
  }

  /** Returns the settings of {@code map} in the order in which they were written. */
  public static List<Setting> settings(ConfigMap map) {
    List<Setting> settings = new ArrayList<>();
    map.entries().keySet().forEach(key -> setting(map, key).ifPresent(settings::add));
    return settings;
  }

  /** Returns the setting of {@code key} in {@code map}. The default of a library is none. */
  public static Optional<Setting> setting(ConfigMap map, String key) {
    return Optional.ofNullable(map.entries().get(key))
        .filter(entry -> !entry.isOnlyPreset())
        .map(entry -> setting(key, entry));
  }

  /** Returns the setting that an entry of a client's own property file is. */
  public static Setting setting(ConfigEntry entry) {
    return new Setting(
        entry.key(),
        Placeholders.parse(entry.value(), entry.valueSite()),
        entry.site(),
        entry.key(),
        false);
  }

  private static Setting setting(String key, Entry entry) {
    Value value =
        entry
            .value()
            .lostAt()
            .map(Value::unknown)
            .orElseGet(entry.value()::asValue)
            .seenAt(entry.site());
    boolean isLong = entry.value() instanceof AbstractValue.Scalar scalar && scalar.isLong();
    return new Setting(
        key,
        value,
        site(entry),
        entry.spelling(),
        entry.conditional(),
        isLong,
        entry.overridable());
  }

  /**
   * What a user would change: a literal or constant of another file, else the statement here. What
   * code of another file computes is not it.
   */
  private static Site site(Entry entry) {
    Value value = entry.value().asValue();
    Optional<Site> innermost =
        value
            .innermostOrigin()
            .filter(origin -> !origin.file().equals(entry.site().file()))
            .filter(origin -> isDeclared(origin, value));
    return value.origins().stream()
        .filter(other -> innermost.filter(it -> it.file().equals(other.file())).isPresent())
        .reduce((first, second) -> second)
        .orElse(entry.site());
  }

  private static boolean isDeclared(Site origin, Value value) {
    boolean inDeclaration =
        value.origins().stream().anyMatch(other -> !other.equals(origin) && other.contains(origin));
    return value instanceof Value.Known || inDeclaration || !origin.isInCode();
  }
}

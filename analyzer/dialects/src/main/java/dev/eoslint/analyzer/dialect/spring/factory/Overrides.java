package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import java.util.List;
import java.util.Optional;

/**
 * Settings that are written over those of a factory.
 *
 * @param complete whether there are no others
 */
public record Overrides(List<Setting> settings, boolean complete) {

  /** Overrides that can change any setting. */
  public static final Overrides UNKNOWN = new Overrides(List.of(), false);

  /** Returns the entries of {@code map}. */
  public static Overrides of(AbstractValue map, State state) {
    return state
        .object(map, ConfigMap.class)
        .map(known -> new Overrides(ConfigView.settings(known), known.complete()))
        .orElse(UNKNOWN);
  }

  /** Returns these overrides where they apply on some paths only. */
  public Overrides conditional() {
    return new Overrides(settings.stream().map(Overrides::conditional).toList(), complete);
  }

  private static Setting conditional(Setting setting) {
    return new Setting(setting.key(), setting.value(), setting.site(), setting.spelling(), true);
  }

  /** Changes the configuration of {@code client} in all profiles. */
  public void applyTo(ClientFact client) {
    client.configure(client.configs().stream().map(this::apply).toList());
  }

  private ClientConfig apply(ClientConfig config) {
    // Boot's factories outlive an execution, so the same call can reach them again.
    ClientConfig changed =
        config.withSettings(
            settings.stream()
                .filter(setting -> !config.lastSetting(setting.key()).equals(Optional.of(setting)))
                .toList());
    return complete ? changed : changed.asIncomplete();
  }
}

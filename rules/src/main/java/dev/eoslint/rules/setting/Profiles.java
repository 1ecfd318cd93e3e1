package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.SettingResolver;
import java.util.List;
import java.util.stream.Stream;

/** Words on the framework profile that a configuration holds in. */
public final class Profiles {

  private Profiles() {}

  /** Returns {@code " in profile 'x'"}, or nothing for the base configuration. */
  public static String inProfile(ClientConfig config) {
    return config.profile().map(" in profile '%s'"::formatted).orElse("");
  }

  /** Returns the same, but nothing if no profile changes one of the {@code keys} of a client. */
  public static String inProfile(Client client, ClientConfig config, String... keys) {
    List<ClientConfig> all =
        client.configs().stream().filter(each -> each.role() == config.role()).toList();
    boolean everywhere =
        all.stream().anyMatch(each -> each.profile().isEmpty())
            && Stream.of(keys).allMatch(key -> agreeOn(all, key));
    return everywhere ? "" : inProfile(config);
  }

  private static boolean agreeOn(List<ClientConfig> configs, String key) {
    return configs.stream().map(each -> SettingResolver.possible(each, key)).distinct().count()
        == 1;
  }
}

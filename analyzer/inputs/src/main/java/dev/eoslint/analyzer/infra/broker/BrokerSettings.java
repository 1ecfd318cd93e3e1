package dev.eoslint.analyzer.infra.broker;

import dev.eoslint.analyzer.config.ClientFileRole;
import dev.eoslint.analyzer.config.ClientFileRoles;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What files of the tree set for brokers, as far as rules on clients ask for it: in property files,
 * in custom resources, and as variables of containers ({@code KAFKA_TRANSACTION_MAX_TIMEOUT_MS}).
 */
public final class BrokerSettings {

  private static final List<String> KEYS = List.of("transaction.max.timeout.ms");

  private BrokerSettings() {}

  /** Returns the settings in {@code files} in their order. */
  public static List<Setting> in(Map<SourceFile, ConfigFile> files) {
    List<Setting> settings = new ArrayList<>();
    files.forEach((file, content) -> {
      if (file.matters()) {
        content.documents().stream()
            .filter(BrokerSettings::mayReachBrokers)
            .flatMap(document -> document.entries().stream())
            .filter(entry -> !ClientFileRoles.isOfFramework(entry.key()))
            .flatMap(entry -> setting(entry).stream())
            .forEach(settings::add);
      }
    });
    return settings;
  }

  /** A broker's key in the file of a client has no effect. */
  private static boolean mayReachBrokers(ConfigDocument document) {
    return ClientFileRoles.rolesByKeys(document).stream().allMatch(ClientFileRole.BROKER::equals);
  }

  /** A list of variables holds entries such as {@code KAFKA_NODE_ID=1}. */
  private static Optional<Setting> setting(ConfigEntry entry) {
    int equals = entry.value().indexOf('=');
    for (String key : KEYS) {
      if (Words.joined(entry.key()).endsWith(Words.joined(key))) {
        return Optional.of(setting(key, entry.value(), entry));
      } else if (equals > 0
          && Words.joined(entry.value().substring(0, equals)).endsWith(Words.joined(key))) {
        return Optional.of(setting(key, entry.value().substring(equals + 1), entry));
      }
    }
    return Optional.empty();
  }

  private static Setting setting(String key, String text, ConfigEntry entry) {
    return new Setting(
        key, Placeholders.parse(text.strip(), entry.valueSite()), entry.site(), entry.key(), false);
  }
}

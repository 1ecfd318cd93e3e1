package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.placeholder.PlaceholderSyntax;
import dev.eoslint.analyzer.config.placeholder.Placeholders;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Workers in containers of Compose or Kubernetes. The images of Confluent and Debezium turn each
 * {@code CONNECT_} variable into a key.
 */
@TextParser
final class ContainerWorkers {

  private static final String PREFIX = "CONNECT_";
  private static final Pattern VARIABLE =
      Pattern.compile(
          "(?<container>.+)\\.(?:environment\\.(?<name>\\w+)|environment\\[\\d+]|(?<item>env\\[\\d+])\\.name)");

  private ContainerWorkers() {}

  static List<Worker> in(ConfigDocument document) {
    Map<String, List<Setting>> containers = new LinkedHashMap<>();
    for (ConfigEntry entry : document.entries()) {
      Matcher key = VARIABLE.matcher(entry.key());
      if (key.matches()) {
        containers
            .computeIfAbsent(key.group("container"), any -> new ArrayList<>())
            .add(variable(entry, key, document));
      }
    }
    return containers.entrySet().stream()
        .flatMap(container -> worker(container.getKey(), container.getValue(), document).stream())
        .toList();
  }

  private static Setting variable(ConfigEntry entry, Matcher key, ConfigDocument document) {
    if (key.group("name") != null) {
      return setting(key.group("name"), Optional.of(entry.value()), entry);
    } else if (key.group("item") != null) {
      Optional<ConfigEntry> value =
          document.find(key.group("container") + "." + key.group("item") + ".value");
      return setting(entry.value(), value.map(ConfigEntry::value), value.orElse(entry));
    }
    int equals = entry.value().indexOf('=');
    return equals < 0
        ? setting(entry.value(), Optional.empty(), entry)
        : setting(
            entry.value().substring(0, equals),
            Optional.of(entry.value().substring(equals + 1)),
            entry);
  }

  private static Setting setting(String name, Optional<String> text, ConfigEntry entry) {
    Value value =
        text.filter(written -> !written.isEmpty())
            .map(written -> Placeholders.parse(written, entry.valueSite(), PlaceholderSyntax.SHELL))
            .orElseGet(() -> Value.unknown(entry.valueSite()));
    return new Setting(name, value, entry.site(), name, false);
  }

  private static Optional<Worker> worker(
      String container, List<Setting> variables, ConfigDocument document) {
    List<Setting> settings =
        variables.stream()
            .filter(variable -> variable.key().startsWith(PREFIX))
            .map(variable ->
                ConnectConfig.renamed(
                    variable,
                    variable
                        .key()
                        .substring(PREFIX.length())
                        .toLowerCase(Locale.ROOT)
                        .replace('_', '.')))
            .toList();
    boolean complete =
        !document.path().contains("templates/")
            && Stream.of(".env_file", ".envFrom", ".extends")
                .noneMatch(key ->
                    document.entries().stream()
                        .anyMatch(entry -> entry.key().startsWith(container + key)));
    return variables.stream()
        .filter(variable -> variable.key().matches("(CONNECT_)?CONFIG_STORAGE_TOPIC"))
        .findFirst()
        .map(marker ->
            new Worker(
                new ConnectConfig(settings, complete, marker.site(), ""),
                Worker.Mode.CONTAINER,
                Optional.empty()));
  }
}

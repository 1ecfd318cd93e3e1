package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.config.ClientFileRole;
import dev.eoslint.analyzer.config.ClientFileRoles;
import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds Kafka's keys in a configuration file, as they are or under a prefix such as {@code
 * kafka.consumer.}.
 */
record SettingsFiles(ConfigKeys keys) {

  private static final String LOADER = "the code that loads this file";

  /** An application sets what it changes, while a catalogue repeats the defaults. */
  private static final int DEFAULTS_OF_A_CATALOGUE = 20;

  /** The group in the {@code config/consumer.properties} that Kafka ships for its console tools. */
  private static final String STOCK_GROUP = "test-consumer-group";

  private static final int LONGEST_KEY = 200;

  private static final Map<ClientRole, ClientFileRole> CLIENTS =
      Map.of(
          ClientRole.PRODUCER,
          ClientFileRole.PRODUCER,
          ClientRole.CONSUMER,
          ClientFileRole.CONSUMER);

  List<UnusedSettings> read(String fileName, ConfigFile content) {
    List<UnusedSettings> found = new ArrayList<>();
    for (ConfigDocument document : content.documents()) {
      if (!CLIENTS.values().containsAll(ClientFileRoles.rolesByKeys(document))) {
        continue;
      }
      Map<String, List<Setting>> sections = sections(document);
      if (sections.values().stream().anyMatch(this::isCatalogue)) {
        continue;
      }
      Set<ClientFileRole> certain = ClientFileRoles.rolesOf(document, fileName);
      for (ClientRole role : List.of(ClientRole.PRODUCER, ClientRole.CONSUMER)) {
        if (certain.contains(CLIENTS.get(role))) {
          List<Setting> all = document.entries().stream().map(ConfigView::setting).toList();
          ClientConfig config = config(role, all, content);
          found.add(
              new UnusedSettings(
                  all.get(0).site(),
                  certain.size() == 1 ? config : config.withUnreadSource(LOADER),
                  true));
        } else {
          found.addAll(inSections(role, sections, content));
        }
      }
    }
    return found;
  }

  /**
   * The section {@code kafka.} holds the common settings of {@code kafka.consumer.}, and is no
   * client beside it.
   */
  private static List<UnusedSettings> inSections(
      ClientRole role, Map<String, List<Setting>> sections, ConfigFile content) {
    Map<String, UnusedSettings> clients = new TreeMap<>();
    sections.forEach((prefix, own) -> {
      List<String> levels = prefixesOf(prefix);
      List<Setting> all =
          levels.stream()
              .flatMap(level -> sections.getOrDefault(level, List.of()).stream())
              .toList();
      Optional<Site> first =
          own.stream()
              .filter(
                  role == ClientRole.CONSUMER
                      ? UnusedSettings::isOfConsumer
                      : UnusedSettings::isTransactionalId)
              .map(Setting::site)
              .findFirst();
      if (first.isPresent()
          && UnusedSettings.rolesOf(all, isNamedForKafka(prefix, first.get())).contains(role)
          && !isStock(all)) {
        ClientConfig config = config(role, all, content).withUnreadSource(LOADER);
        KeyNaming naming = new KeyNaming(first.get().file(), prefix, Map.of());
        levels.forEach(clients::remove);
        clients.put(
            prefix,
            new UnusedSettings(
                first.get(), prefix.isEmpty() ? config : config.withNaming(naming), false));
      }
    });
    return List.copyOf(clients.values());
  }

  private static boolean isNamedForKafka(String prefix, Site place) {
    return Guess.KAFKA_SETTINGS.matches(prefix + Folders.name(place.file()));
  }

  private static ClientConfig config(ClientRole role, List<Setting> settings, ConfigFile content) {
    Optional<Site> beginning =
        settings.stream()
            .filter(setting -> role == ClientRole.CONSUMER && UnusedSettings.isOfConsumer(setting))
            .map(Setting::site)
            .findFirst();
    return new ClientConfig(
        role, settings, List.of(), List.of(), content.complete(), Optional.empty(), beginning);
  }

  /** Returns the settings by their prefix, outer sections first. */
  private Map<String, List<Setting>> sections(ConfigDocument document) {
    Map<String, List<Setting>> sections = new TreeMap<>();
    for (ConfigEntry entry : document.entries()) {
      String written = entry.key();
      if (ClientFileRoles.isOfFramework(written)
          || written.contains("[")
          || written.length() > LONGEST_KEY) {
        continue;
      }
      for (String prefix : prefixesOf(written)) {
        // Under a prefix the application reads the key, and may spell it in Spring's style.
        String key =
            prefix.isEmpty() ? written : written.substring(prefix.length()).replace('-', '.');
        if (!keys.rolesKnowing(key).isEmpty()) {
          sections
              .computeIfAbsent(prefix, first -> new ArrayList<>())
              .add(
                  new Setting(
                      key, ConfigView.setting(entry).value(), entry.site(), written, false));
          break;
        }
      }
    }
    // A lone db.isolation.level or mail.transactional.id is not Kafka's.
    sections
        .entrySet()
        .removeIf(section ->
            !section.getKey().isEmpty()
                && section.getValue().size() == 1
                && !Guess.KAFKA_SETTINGS.matches(section.getKey()));
    return sections;
  }

  /** Returns {@code ""}, {@code "a."} and {@code "a.b."} for {@code a.b.c}. */
  private static List<String> prefixesOf(String key) {
    List<String> prefixes = new ArrayList<>(List.of(""));
    for (int dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
      prefixes.add(key.substring(0, dot + 1));
    }
    return prefixes;
  }

  /** A catalogue lists keys with their defaults, or with descriptions in place of values. */
  private boolean isCatalogue(List<Setting> settings) {
    long described =
        settings.stream()
            .flatMap(setting -> setting.value().text().stream())
            .filter(text -> text.strip().contains(" ") && !text.contains("#"))
            .count();
    return (described > 1 && described == settings.size())
        || settings.stream().filter(this::isDefault).count() >= DEFAULTS_OF_A_CATALOGUE;
  }

  private boolean isDefault(Setting setting) {
    String text = setting.value().display().strip();
    return text.isEmpty()
        || text.equals("null")
        || keys.rolesKnowing(setting.key()).stream()
            .flatMap(role -> keys.defaultOf(role, setting.key(), keys.newestRelease()).stream())
            .anyMatch(text::equals);
  }

  private static boolean isStock(List<Setting> settings) {
    return settings.stream().noneMatch(UnusedSettings::isTransactionalId)
        && settings.stream().anyMatch(setting -> setting.value().display().equals(STOCK_GROUP));
  }
}

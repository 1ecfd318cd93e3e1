package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.StreamsApplication;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A value to give to a key, spelled for the user's framework and file format.
 *
 * @param file the file to edit
 * @param syntax how the setting is written there
 * @param name the key as it is written there
 * @param value the new value
 * @param missing whether the key is not written yet, so that no finding shows its file
 */
public record SettingFix(String file, Syntax syntax, String name, String value, boolean missing) {

  private static final ConfigConstants CONSTANTS = ConfigConstants.load();

  /** The ways to write a setting. */
  public enum Syntax {
    /** A line of a properties file. */
    PROPERTIES,
    /** An entry of a YAML mapping. */
    YAML,
    /** A member of a JSON object. */
    JSON,
    /** An option of a table in an SQL script. */
    SQL,
    /** A new entry of a map in Java code. */
    JAVA,
    /** Only the value is replaced: an argument, a constant, an annotation or a variable. */
    VALUE;

    /** Returns the syntax of a new setting in {@code file}. */
    public static Syntax of(String file) {
      String name = file.toLowerCase(Locale.ROOT);
      if (Site.startOf(file).isInCode()) {
        return JAVA;
      } else if (name.endsWith(".json")) {
        return JSON;
      } else if (name.endsWith(".sql")) {
        return SQL;
      }
      return name.endsWith(".yml") || name.endsWith(".yaml") ? YAML : PROPERTIES;
    }
  }

  /**
   * Changes the setting of {@code key} that takes effect, or adds one where the client reads it.
   */
  public static SettingFix set(Client client, ClientConfig config, String key, Object value) {
    return config
        .lastSetting(key)
        .map(setting -> change(setting, value))
        .orElseGet(() -> add(client, config, prefixed(client, config, key), value.toString()));
  }

  /** Changes an existing setting of a client, broker or topic. */
  public static SettingFix change(Setting setting, Object value) {
    String file = setting.site().file();
    // Under Kafka's own key, the value may come from a property of the application with any name.
    boolean frameworkKey =
        !setting.spelling().equals(setting.key()) && setting.spelling().contains(".");
    Syntax syntax = frameworkKey && Syntax.of(file) != Syntax.JAVA ? Syntax.of(file) : Syntax.VALUE;
    return new SettingFix(file, syntax, setting.spelling(), value.toString(), false);
  }

  /** Returns the whole fix. A line that can be copied into a file has no final period. */
  public String text() {
    return text(isLine() ? "" : ".");
  }

  /** Returns the fix continued by {@code rest}, such as {@code ", or remove it."}. */
  public String text(String rest) {
    return (missing && isLine() ? "In %s, set ".formatted(fileName()) : "Set ") + target() + rest;
  }

  /** Returns the fix as a clause inside a sentence: {@code "set acks=all"}. */
  public String clause() {
    return "set " + target() + (missing && isLine() ? " in " + fileName() : "");
  }

  private boolean isLine() {
    return syntax != Syntax.JAVA && syntax != Syntax.VALUE;
  }

  private String fileName() {
    return Folders.name(file);
  }

  private String target() {
    return switch (syntax) {
      case PROPERTIES -> name + "=" + value;
      case YAML -> name + ": " + value;
      case JSON -> "\"%s\": \"%s\"".formatted(name, value);
      case SQL -> "'%s' = '%s'".formatted(name, value);
      case JAVA -> "%s to \"%s\" in %s".formatted(name, value, fileName());
      case VALUE -> name + " to " + value;
    };
  }

  private static String prefixed(Client client, ClientConfig config, String key) {
    return client instanceof StreamsApplication
        ? StreamsPrefix.of(config.role()).addedTo(key)
        : key;
  }

  private static SettingFix add(Client client, ClientConfig config, String key, String value) {
    if (config.naming().isPresent()) {
      String main = config.naming().get().file();
      boolean othersLackIt =
          client.configs().stream().filter(each -> !each.mentions(key)).count() > 1;
      String file = othersLackIt ? main : fileOfProfile(config).orElse(main);
      return new SettingFix(
          file, Syntax.of(file), config.naming().get().propertyFor(key), value, true);
    }
    String file = clientFile(config).orElse(config.siteOfMissing(client.creation()).file());
    Syntax syntax = Syntax.of(file);
    return new SettingFix(
        file, syntax, syntax == Syntax.JAVA ? javaKey(config.role(), key) : key, value, true);
  }

  /** What only one profile needs belongs in that profile's file, if it has one. */
  private static Optional<String> fileOfProfile(ClientConfig config) {
    return config.settings().stream()
        .map(setting -> setting.site().file())
        .filter(file -> config.naming().flatMap(KeyNaming::anchor).isEmpty())
        .filter(file ->
            config.profile().filter(name -> file.contains("application-" + name + ".")).isPresent())
        .findFirst();
  }

  /** Returns the properties file that holds the whole configuration under Kafka's own keys. */
  private static Optional<String> clientFile(ClientConfig config) {
    List<String> files = config.settings().stream().map(s -> s.site().file()).distinct().toList();
    boolean ownKeys = config.settings().stream().allMatch(s -> s.spelling().equals(s.key()));
    boolean whole = config.mentions("key.serializer") || config.mentions("key.deserializer");
    return files.size() == 1 && ownKeys && whole ? Optional.of(files.get(0)) : Optional.empty();
  }

  private static String javaKey(ClientRole role, String key) {
    StreamsPrefix prefix = StreamsPrefix.of(key);
    String bare = prefix.removedFrom(key);
    return switch (prefix) {
      case PRODUCER -> "StreamsConfig.producerPrefix(" + javaKey(ClientRole.PRODUCER, bare) + ")";
      case CONSUMER -> "StreamsConfig.consumerPrefix(" + javaKey(ClientRole.CONSUMER, bare) + ")";
      default -> CONSTANTS.nameOf(role, key).orElse('"' + key + '"');
    };
  }
}

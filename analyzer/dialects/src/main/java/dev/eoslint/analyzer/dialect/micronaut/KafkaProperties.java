package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The properties below {@code kafka} in one environment, as the clients of one role see them.
 *
 * <p>Source: {@code KafkaDefaultConfiguration}, {@code KafkaConsumerConfiguration} and {@code
 * KafkaProducerConfiguration} of Micronaut Kafka.
 */
record KafkaProperties(List<SpringProperty> all, ClientRole role, ConfigConstants constants) {

  static final String DEFAULT_BLOCK = "default";

  private static final String ROOT = "kafka";
  private static final List<String> NOT_COMMON =
      List.of(
          "consumer.",
          "consumers.",
          "producer.",
          "producers.",
          "streams.",
          "embedded.",
          "health.",
          "topics");

  KafkaProperties(SpringProperties view, ClientRole role, ConfigConstants constants) {
    this(view.under(ROOT), role, constants);
  }

  /** Returns the prefix of the keys of a block, with its final dot. */
  String prefix(String block) {
    return ROOT + "." + plural() + block + ".";
  }

  /** Returns the settings that every client gets, without those that only the other role reads. */
  List<Setting> common() {
    ClientRole other = role == ClientRole.CONSUMER ? ClientRole.PRODUCER : ClientRole.CONSUMER;
    return all.stream()
        .filter(property -> NOT_COMMON.stream().noneMatch(property.key()::startsWith))
        .filter(property -> isKey(role, property.key()) || !isKey(other, property.key()))
        .map(property -> setting(property.key(), property))
        .toList();
  }

  /** Returns the names of the blocks as they are written, sorted. */
  List<String> blocks() {
    return all.stream()
        .flatMap(property -> after(plural(), property.key()).stream())
        .filter(rest -> rest.contains(".") && !isKey(role, rest))
        .map(rest -> rest.substring(0, rest.indexOf('.')))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the block for a group or client id, which is also looked up in its hyphenated form. */
  Optional<String> blockOf(String name) {
    return blocks().stream()
        .filter(block -> Words.relaxed(block).equals(Words.relaxed(name)))
        .findFirst();
  }

  List<Setting> block(String block) {
    return below(plural() + block + ".");
  }

  /** Returns the settings that are meant for this role and reach no client. */
  List<IgnoredSetting> misplaced() {
    return Stream.of(plural(), singular(), singular() + DEFAULT_BLOCK + ".")
        .flatMap(prefix -> below(prefix).stream())
        .filter(setting -> isKey(role, setting.key()))
        .map(setting ->
            new IgnoredSetting(
                setting,
                "Micronaut reads it only directly below kafka or in a block such as %s%s%s."
                    .formatted(ROOT + ".", plural(), DEFAULT_BLOCK),
                true))
        .toList();
  }

  /** Returns the settings of the default block, which a client with its own block does not get. */
  List<IgnoredSetting> notInheritedBy(String block) {
    return block.equals(DEFAULT_BLOCK)
        ? List.of()
        : block(DEFAULT_BLOCK).stream()
            .map(setting ->
                new IgnoredSetting(
                    setting,
                    "The block '%s' replaces the default block and inherits nothing from it."
                        .formatted(block),
                    false))
            .toList();
  }

  /** Returns the file in which the settings of {@code block} are best written. */
  Optional<String> fileOf(String block) {
    return Stream.concat(
            block(block).stream().map(Setting::site), all.stream().map(SpringProperty::site))
        .map(Site::file)
        .filter(SpringEnvironment::reads)
        .findFirst();
  }

  private List<Setting> below(String prefix) {
    return all.stream()
        .flatMap(
            property -> after(prefix, property.key()).map(key -> setting(key, property)).stream())
        .toList();
  }

  private String singular() {
    return role.name().toLowerCase(Locale.ROOT) + ".";
  }

  private String plural() {
    return role.name().toLowerCase(Locale.ROOT) + "s.";
  }

  private boolean isKey(ClientRole of, String key) {
    return constants.nameOf(of, key).isPresent();
  }

  private static Setting setting(String key, SpringProperty property) {
    return new Setting(key, property.value(), property.site(), ROOT + "." + property.key(), false);
  }

  private static Optional<String> after(String prefix, String key) {
    return key.startsWith(prefix) ? Optional.of(key.substring(prefix.length())) : Optional.empty();
  }
}

package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.factory.ConsumerChanges.Change;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the safe value of a main setting unknown if code may replace it, and no consumer is seen to
 * get that change. Which consumers it reaches depends on the order in which Spring creates beans.
 */
public record UnappliedChanges(ModuleContext module) {

  /** A call of {@code updateConfigs} that has run, and whose entries are all known. */
  record Update(Site call, List<Setting> settings) {}

  /** Changes the consumers of Spring Kafka, once all code has run. */
  public void withdrawSafeValues() {
    List<ClientFact> consumers =
        module.facts().sightings().stream()
            .filter(client -> client.framework() == Framework.SPRING_KAFKA)
            .filter(client ->
                client.configs().stream().allMatch(it -> it.role() == ClientRole.CONSUMER))
            .toList();
    if (consumers.isEmpty()) {
      return;
    }
    List<Change> changes =
        new ConsumerChanges(module.project())
            .find()
            .flatMap(change -> unapplied(change, consumers))
            .toList();
    for (Change change : changes) {
      for (ClientFact consumer : consumers) {
        withdraw(MainSetting.AUTO_COMMIT.key(), "false", change, consumer);
        withdraw(MainSetting.ISOLATION_LEVEL.key(), "read_committed", change, consumer);
      }
    }
  }

  /** Returns the entries of a call that has run which no consumer has, or else what is written. */
  private Stream<Change> unapplied(Change written, List<ClientFact> consumers) {
    List<Update> runs =
        module.facts().seen(Update.class).stream()
            .filter(update -> update.call().equals(written.call()))
            .toList();
    if (runs.isEmpty()) {
      return Stream.of(written);
    }
    return runs.stream()
        .flatMap(update -> update.settings().stream())
        .filter(setting ->
            consumers.stream()
                .flatMap(consumer -> consumer.settings(setting.key()))
                .noneMatch(own -> own.site().equals(setting.site())))
        .map(setting ->
            new Change(written.call(), Optional.of(setting.key()), setting.value().text(), false));
  }

  private static void withdraw(String key, String safe, Change change, ClientFact consumer) {
    if (!change.key().orElse(key).equals(key)
        || change.value().filter(safe::equalsIgnoreCase).isPresent()) {
      return;
    }
    Setting unknown = new Setting(key, Value.unknown(change.call()), change.call(), key, false);
    consumer.configure(
        consumer.configs().stream()
            .map(config ->
                isAtStake(key, safe, change, config)
                    ? config.withSettings(List.of(unknown))
                    : config)
            .toList());
  }

  /**
   * Returns whether the value is safe, and the change can replace it. Boot's properties do not
   * replace what code puts into a factory.
   */
  private static boolean isAtStake(String key, String safe, Change change, ClientConfig config) {
    return !(change.ofProperties()
            && config.lastSetting(key).filter(own -> own.site().isInCode()).isPresent())
        && SettingResolver.resolve(config, key, change.call(), Optional::empty)
            .value()
            .filter(value -> value.replace('-', '_').equalsIgnoreCase(safe))
            .isPresent();
  }
}

package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConsumerFactoryFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the code of a unit is seen to do with clients.
 *
 * @param users the consumers that are seen at work, by their creation, or by their poll if that is
 *     not seen
 * @param idle the consumers that are created, and never seen to read or to ask anything
 * @param producers the producers that code or a framework creates
 * @param origins the places from which any of these clients takes a setting
 * @param sends whether the code sends records
 */
record ClientUse(
    Map<Site, List<ClientConfig>> users,
    List<ClientFact> idle,
    List<ClientFact> producers,
    Set<Site> origins,
    boolean sends) {

  static ClientUse of(FactCollector facts) {
    Map<Site, List<ClientConfig>> users = new TreeMap<>();
    List<ClientConfig> unknown = List.of(ClientConfig.unknown(ClientRole.CONSUMER));
    facts
        .pipelines()
        .forEach(each ->
            users.put(each.consumer().map(ClientFact::creation).orElse(each.entry()), unknown));
    facts
        .loops()
        .loops()
        .forEach(each ->
            users.put(each.consumer().map(ClientFact::creation).orElse(each.poll()), unknown));
    List<ClientFact> consumers = facts.consumers();
    for (ClientFact consumer : consumers) {
      if (consumer.readsRecords()
          || consumer.queriesBrokers()
          || consumer.framework().managesClients()
          || users.containsKey(consumer.creation())) {
        users.put(consumer.creation(), consumer.configs());
      }
    }
    List<ClientFact> producers = facts.producers();
    List<ClientFact> factories =
        facts.seen(ConsumerFactoryFact.class).stream().map(ConsumerFactoryFact::consumer).toList();
    return new ClientUse(
        users,
        consumers.stream().filter(each -> !users.containsKey(each.creation())).toList(),
        producers,
        Stream.of(producers, consumers, factories, facts.streams().applications())
            .flatMap(List::stream)
            .flatMap(client -> client.configs().stream())
            .flatMap(config -> config.settings().stream())
            .flatMap(setting ->
                Stream.concat(Stream.of(setting.site()), setting.value().origins().stream()))
            .collect(Collectors.toSet()),
        !facts.plainSends().isEmpty()
            || facts.scopes().stream()
                .flatMap(scope -> scope.actions().stream())
                .anyMatch(Action.Send.class::isInstance));
  }

  /**
   * Returns whether a client takes one of the settings that give them their role, so that the code
   * decides what they mean.
   */
  boolean takesFrom(UnusedSettings settings) {
    Predicate<Setting> telling =
        settings.config().role() == ClientRole.CONSUMER
            ? UnusedSettings::isOfConsumer
            : UnusedSettings::isTransactionalId;
    return settings.config().settings().stream()
        .filter(telling)
        .map(Setting::site)
        .anyMatch(origins::contains);
  }

  /** Returns whether no producer shows an id, and one could still get it from elsewhere. */
  boolean lacksTransactionalId() {
    return producers.stream().allMatch(producer -> producer.identities().isEmpty())
        && (producers.isEmpty() || !producers.stream().allMatch(ClientFact::isComplete));
  }

  /** Returns the consumers at work whose settings come from outside. */
  List<Site> openUsers() {
    return users.entrySet().stream()
        .filter(user -> user.getValue().stream().allMatch(ClientUse::isOpen))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * A framework that has names of its own for the keys reads no file with Kafka's. A map without an
   * address is only a part of the settings.
   */
  private static boolean isOpen(ClientConfig config) {
    return !config.complete()
        && (config.unreadSource().isEmpty() || !config.mentions("bootstrap.servers"))
        && config.naming().isEmpty();
  }
}

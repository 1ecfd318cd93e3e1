package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Copies;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The settings of one client, in a file or map that no client is seen to get.
 *
 * @param site where they begin
 * @param isClientFile whether they are a file that can only be meant for a Kafka client. Other
 *     settings count only where they may fill in what the code does not show
 */
record UnusedSettings(Site site, ClientConfig config, boolean isClientFile) {

  static final String TRANSACTIONAL_ID = "transactional.id";
  static final String GROUP_ID = "group.id";

  /**
   * The keys that only the settings of a consumer have. Builds and Connect workers have a group
   * too.
   */
  private static final List<String> CONSUMER_KEYS =
      List.of(
          "enable.auto.commit",
          "isolation.level",
          "auto.offset.reset",
          "auto.commit.interval.ms",
          "max.poll.records",
          "key.deserializer",
          "value.deserializer");

  /**
   * Returns the clients that these settings describe: a transactional producer, a consumer, or
   * both.
   *
   * @param aboutKafka whether their place shows that a lone {@code group.id} is Kafka's
   */
  static List<ClientRole> rolesOf(List<Setting> settings, boolean aboutKafka) {
    Set<String> keys = settings.stream().map(Setting::key).collect(Collectors.toSet());
    List<ClientRole> roles = new ArrayList<>();
    // Kafka Streams configures its own clients.
    if (keys.contains("application.id") || keys.contains("processing.guarantee")) {
      return roles;
    }
    if (settings.stream().anyMatch(UnusedSettings::isTransactionalId)) {
      roles.add(ClientRole.PRODUCER);
    }
    if (CONSUMER_KEYS.stream().anyMatch(keys::contains)
        || (keys.contains(GROUP_ID)
            && (aboutKafka
                || keys.contains("bootstrap.servers")
                || keys.contains(TRANSACTIONAL_ID)))) {
      roles.add(ClientRole.CONSUMER);
    }
    return roles;
  }

  /** A template leaves the id empty, and a client logs a missing one as {@code null}. */
  static boolean isTransactionalId(Setting setting) {
    return setting.key().equals(TRANSACTIONAL_ID)
        && (!setting.conditional() || setting.overridable())
        && setting
            .value()
            .textByDefault()
            .map(String::strip)
            .filter(text -> text.isEmpty() || text.equals("null"))
            .isEmpty();
  }

  /** Returns whether {@code setting} is for a consumer alone. */
  static boolean isOfConsumer(Setting setting) {
    return setting.key().equals(GROUP_ID) || CONSUMER_KEYS.contains(setting.key());
  }

  ClientFact client() {
    ClientFact client = new ClientFact(site, Framework.KAFKA_CLIENTS, List.of(config));
    if (config.role() == ClientRole.PRODUCER) {
      client.settings(TRANSACTIONAL_ID).forEach(client::addIdentity);
    }
    if (!isClientFile) {
      client.setCopies(new Copies.Unclear());
    }
    return client;
  }
}

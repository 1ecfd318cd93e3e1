package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.config.microprofile.ConfigProperty;
import dev.eoslint.analyzer.config.microprofile.MicroProfileConfig;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigConstants;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Describes the consumer or producer of a channel.
 *
 * <p>Source: {@code ReactiveKafkaConsumer} and {@code ReactiveKafkaProducer} of SmallRye; {@code
 * SmallRyeReactiveMessagingKafkaProcessor} of Quarkus.
 */
record ChannelClients(Platform platform, Wiring wiring, ConfigConstants keys, boolean complete) {

  private static final String TRANSACTIONAL_ID = "transactional.id";
  private static final String ACKS = "acks";
  private static final String IDEMPOTENCE = "enable.idempotence";

  private static final Set<String> OF_CONNECTOR = ApiTables.names("smallrye-attributes");

  private static final FrameworkDefault NO_AUTO_COMMIT =
      new FrameworkDefault("enable.auto.commit", "false", "SmallRye turns it off");
  private static final FrameworkDefault LEADER_ONLY =
      new FrameworkDefault(ACKS, "1", "SmallRye sets acks=1 on every outgoing channel");
  private static final String FOR_TRANSACTIONS = "Quarkus sets it for KafkaTransactions";

  /** Returns the client of a channel with these attributes, one set for each profile. */
  ClientFact of(List<Attributes> profiles) {
    Attributes first = profiles.get(0);
    List<Wiring.Endpoint> uses = wiring.endpoints(first.direction(), first.channel());
    Site creation =
        uses.stream()
            .findFirst()
            .map(Wiring.Endpoint::site)
            .or(first::beginning)
            .orElseGet(() -> Site.startOf(platform.configurationFile()));
    ClientFact client = new ClientFact(creation, Framework.SMALLRYE, List.of());
    List<ClientConfig> configs = new ArrayList<>();
    for (Attributes profile : profiles) {
      ClientConfig config =
          first.direction() == Direction.INCOMING
              ? consumer(profile, client)
              : producer(profile, uses, client);
      if (configs.isEmpty() || !configs.get(0).settings().equals(config.settings())) {
        configs.add(config);
      }
    }
    client.configure(configs);
    return client;
  }

  private ClientConfig consumer(Attributes attributes, ClientFact client) {
    client.markReading();
    attributes.topics(client.creation()).forEach(client::addTopic);
    if (attributes.find("assign-seek").isPresent()
        || attributes.find("consumer-rebalance-listener.name").isPresent()
        || attributes.find("commit-strategy").filter(each -> each.is("checkpoint")).isPresent()) {
      client.markKeepingPositions();
    }
    return config(attributes, ClientRole.CONSUMER, List.of(NO_AUTO_COMMIT), Set.of());
  }

  private ClientConfig producer(
      Attributes attributes, List<Wiring.Endpoint> uses, ClientFact client) {
    Optional<Site> transactions =
        uses.stream().filter(Wiring.Endpoint::transactional).map(Wiring.Endpoint::site).findFirst();
    ClientConfig config =
        transactions.isPresent() && !platform.isPlainSmallRye()
            ? ofTransactions(attributes, transactions.get(), client)
            : config(attributes, ClientRole.PRODUCER, List.of(LEADER_ONLY), Set.of());
    config.lastSetting(TRANSACTIONAL_ID).ifPresent(client::addIdentity);
    // Code that is not analyzed may inject KafkaTransactions, which changes the defaults.
    boolean unseenUse =
        uses.isEmpty()
            && (config.mentions(TRANSACTIONAL_ID)
                || !wiring.unnamed().isEmpty()
                || platform.unreadCodeMentions("KafkaTransactions"));
    return unseenUse ? config.asIncomplete() : config;
  }

  /** Quarkus writes its defaults under the channel's own keys, where they beat shared settings. */
  private ClientConfig ofTransactions(Attributes attributes, Site injection, ClientFact client) {
    Value id =
        Value.concatenation(
            List.of(
                platform.applicationName(attributes.properties(), injection),
                Value.known("-" + attributes.channel(), injection)));
    List<FrameworkDefault> defaults =
        List.of(
            new FrameworkDefault(TRANSACTIONAL_ID, id.display(), FOR_TRANSACTIONS),
            new FrameworkDefault(IDEMPOTENCE, "true", FOR_TRANSACTIONS),
            new FrameworkDefault(ACKS, "all", FOR_TRANSACTIONS));
    ClientConfig config =
        config(
            attributes, ClientRole.PRODUCER, defaults, Set.of(TRANSACTIONAL_ID, IDEMPOTENCE, ACKS));
    if (!config.mentions(TRANSACTIONAL_ID)) {
      // A configuration source that is not read can replace the derived id.
      String key = "mp.messaging.outgoing." + attributes.channel() + "." + TRANSACTIONAL_ID;
      Value derived =
          config.complete() ? id : new Value.External(key, Optional.of(id), List.of(injection));
      client.addIdentity(
          new TransactionalIdentity(
              platform.isQuarkus() ? derived : Value.unknown(injection), injection, false));
    }
    return config;
  }

  private ClientConfig config(
      Attributes attributes,
      ClientRole role,
      List<FrameworkDefault> defaults,
      Set<String> unshared) {
    Map<String, ConfigProperty> effective = new TreeMap<>(attributes.shared());
    effective.keySet().removeIf(key -> unshared.contains(key) || isOnlyOfOtherRole(key, role));
    effective.putAll(attributes.own());
    effective.keySet().removeAll(OF_CONNECTOR);
    List<Setting> settings = new ArrayList<>();
    effective.forEach((key, property) -> settings.add(property.asSetting(key)));
    Optional<Site> beginning =
        attributes.beginning().filter(site -> MicroProfileConfig.reads(site.file()));
    ClientConfig config =
        new ClientConfig(
                role,
                settings,
                MisplacedKeys.of(attributes, key -> keys.nameOf(role, key).isPresent()),
                defaults,
                complete
                    && attributes.find("kafka-configuration").isEmpty()
                    && !platform.producesSettings(attributes.channel()),
                attributes.properties().profile(),
                beginning)
            .withNaming(
                new KeyNaming(
                    beginning.map(Site::file).orElseGet(platform::configurationFile),
                    attributes.prefix(),
                    Map.of()));
    return platform.unreadSource().map(config::withUnreadSource).orElse(config);
  }

  private boolean isOnlyOfOtherRole(String key, ClientRole role) {
    ClientRole other = role == ClientRole.CONSUMER ? ClientRole.PRODUCER : ClientRole.CONSUMER;
    return keys.nameOf(role, key).isEmpty() && keys.nameOf(other, key).isPresent();
  }
}

package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KeyNaming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The configurations that a worker gives to the clients of a connector's tasks.
 *
 * <p>Source: {@code Worker.baseProducerConfigs}, {@code baseConsumerConfigs} and {@code
 * exactlyOnceSourceTaskProducerConfigs}; {@code MirrorConnectorConfig.sourceConsumerConfig}.
 */
final class ConnectClients {

  static final String AUTO_COMMIT = "enable.auto.commit";
  static final String ISOLATION = "isolation.level";
  static final String TRANSACTIONAL_ID = "transactional.id";

  private static final String IDEMPOTENCE = "enable.idempotence";
  private static final String OVERRIDE = "override.";

  private static final List<FrameworkDefault> OF_CONSUMERS =
      List.of(byDefault(AUTO_COMMIT, "false"), byDefault("auto.offset.reset", "earliest"));

  private ConnectClients() {}

  /** Returns the consumer of a sink connector, or that of MirrorMaker on its source cluster. */
  static Optional<ClientConfig> consumer(Connector connector) {
    if (connector.isSink()) {
      return Optional.of(config(ClientRole.CONSUMER, connector, Set.of(), OF_CONSUMERS));
    }
    return connector.is(Connector.MIRROR) ? Optional.of(ofMirror(connector)) : Optional.empty();
  }

  /** Returns the producer of a source connector. */
  static ClientConfig producer(Connector connector) {
    boolean transactional = connector.isTransactional().orElse(false);
    return config(
        ClientRole.PRODUCER,
        connector,
        transactional ? Set.of(TRANSACTIONAL_ID, IDEMPOTENCE) : Set.of(TRANSACTIONAL_ID),
        List.of(
            byDefault("acks", "all"),
            byDefault(IDEMPOTENCE, Boolean.toString(transactional)),
            byDefault("max.in.flight.requests.per.connection", "1"),
            byDefault("delivery.timeout.ms", Integer.toString(Integer.MAX_VALUE))));
  }

  /** Returns what a worker gives to the clients of connectors that are not in the sources. */
  static ClientConfig of(Worker worker, ClientRole role) {
    return ClientConfig.unknown(role)
        .withSettings(
            worker.properties().stripped(prefix(role)).stream()
                .filter(setting ->
                    !setting.key().equals(TRANSACTIONAL_ID) && !setting.key().startsWith(OVERRIDE))
                .toList());
  }

  private static ClientConfig config(
      ClientRole role, Connector connector, Set<String> replaced, List<FrameworkDefault> defaults) {
    String prefix = prefix(role);
    boolean agreed =
        connector
            .ofWorkers(worker ->
                Optional.of(meaning(worker, role)).filter(any -> worker.properties().complete()))
            .isPresent();
    List<Setting> settings = new ArrayList<>();
    if (agreed || connector.workers().size() == 1) {
      settings.addAll(of(connector.workers().get(0), role).settings());
    }
    settings.addAll(connector.properties().stripped(prefix + OVERRIDE));
    settings.removeIf(setting -> replaced.contains(setting.key()));
    return new ClientConfig(
        role,
        settings,
        ignored(connector, role),
        defaults,
        agreed && connector.properties().complete(),
        Optional.empty(),
        Optional.of(connector.site()),
        Optional.of(naming(connector, prefix + OVERRIDE)));
  }

  /** Returns the settings of a worker in a form that compares equal between files. */
  private static Map<String, String> meaning(Worker worker, ClientRole role) {
    return of(worker, role).settings().stream()
        .collect(
            Collectors.toMap(
                Setting::key, setting -> setting.value().display(), (first, last) -> last));
  }

  private static ClientConfig ofMirror(Connector mirror) {
    ConnectConfig properties = mirror.properties();
    List<Setting> settings =
        Stream.of("consumer.", "source.consumer.")
            .flatMap(prefix -> properties.stripped(prefix).stream())
            .filter(setting ->
                !setting.key().equals(AUTO_COMMIT) && !setting.key().startsWith(OVERRIDE))
            .toList();
    List<IgnoredSetting> ignored =
        Stream.of("consumer.override.", "source.cluster.", "source.cluster.consumer.", "")
            .flatMap(prefix -> properties.get(prefix + ISOLATION).stream())
            .map(setting ->
                ignored(
                    setting,
                    ISOLATION,
                    "MirrorMaker gives its source consumer only the keys under consumer. and source.consumer."))
            .toList();
    return new ClientConfig(
        ClientRole.CONSUMER,
        settings,
        ignored,
        OF_CONSUMERS,
        properties.complete(),
        Optional.empty(),
        Optional.of(mirror.site()),
        Optional.of(naming(mirror, "consumer.")));
  }

  /** A worker's and a connector's prefixes are easily confused. */
  private static List<IgnoredSetting> ignored(Connector connector, ClientRole role) {
    String prefix = prefix(role);
    List<IgnoredSetting> ignored = new ArrayList<>();
    for (String key :
        role == ClientRole.CONSUMER ? List.of(ISOLATION) : List.of("acks", IDEMPOTENCE)) {
      String ofConnector = "A connector configures its client only with keys that start with %s";
      Stream.of(prefix + key, key)
          .flatMap(wrong -> connector.properties().get(wrong).stream())
          .forEach(it -> ignored.add(ignored(it, key, ofConnector.formatted(prefix + OVERRIDE))));
      for (Worker worker : connector.workers()) {
        String ofWorker =
            "A worker passes this key to the clients of connectors only as %s."
                .formatted(worker.spelling(prefix + key));
        Stream.of(prefix + OVERRIDE + key, key)
            .flatMap(wrong -> worker.properties().get(wrong).stream())
            .forEach(setting -> ignored.add(ignored(setting, key, ofWorker)));
      }
    }
    return ignored;
  }

  private static IgnoredSetting ignored(Setting setting, String key, String reason) {
    return new IgnoredSetting(ConnectConfig.renamed(setting, key), reason, true);
  }

  private static KeyNaming naming(Connector connector, String prefix) {
    String file = connector.site().file();
    ConnectConfig config = connector.properties();
    if (FileKind.PROPERTIES.isOf(file)) {
      return new KeyNaming(file, config.prefix() + prefix, Map.of());
    }
    // Without an entry of its own to follow, the anchor is the file, which takes no edit.
    return KeyNaming.after(
        config.settings().stream()
            .filter(setting -> !setting.spelling().equals("topicsPattern"))
            .map(Setting::site)
            .findFirst()
            .orElseGet(() -> Site.startOf(file)),
        connector.json() ? KeyNaming.Style.JSON_MEMBER : KeyNaming.Style.YAML_ENTRY,
        prefix);
  }

  private static String prefix(ClientRole role) {
    return role == ClientRole.CONSUMER ? "consumer." : "producer.";
  }

  private static FrameworkDefault byDefault(String key, String value) {
    return new FrameworkDefault(key, value, "Kafka Connect sets it");
  }
}

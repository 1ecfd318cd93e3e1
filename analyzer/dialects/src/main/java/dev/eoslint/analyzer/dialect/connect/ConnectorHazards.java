package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.Numerals;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings with which a connector loses or duplicates records.
 *
 * <p>Source: KIP-298 for errors, KIP-458 for overrides, and {@code ExactlyOnceWorkerSourceTask}.
 */
final class ConnectorHazards {

  private static final String INTERVAL = "transaction.boundary.interval.ms";
  private static final String MINUTE = "60000";

  private ConnectorHazards() {}

  static Stream<DeliveryHazard> of(Connector connector) {
    Stream<DeliveryHazard> skips =
        SkippingKeys.of(connector)
            .filter(SkippingKeys.Skip::certain)
            .map(skip -> skipped(skip, connector));
    Stream<DeliveryHazard> others =
        Stream.of(
                connector.dropsFailures().map(setting -> dropped(setting, connector)),
                autoCommit(connector).map(setting -> committedEarly(setting, connector)),
                repeatedInsert(connector),
                keylessUpsert(connector),
                lateCommit(connector),
                ownId(connector),
                forbiddenOverride(connector),
                lostIsolation(connector))
            .flatMap(Optional::stream);
    return Stream.concat(skips, others);
  }

  /** Returns the setting with which the consumer of a sink commits by itself. */
  static Optional<Setting> autoCommit(Connector connector) {
    return ConnectClients.consumer(connector)
        .flatMap(config -> config.lastSetting(ConnectClients.AUTO_COMMIT))
        .filter(setting -> setting.value().text().filter("true"::equalsIgnoreCase).isPresent());
  }

  private static DeliveryHazard dropped(Setting tolerance, Connector connector) {
    return swallowed(
        tolerance,
        connector,
        connector.isSink()
            ? Explanation.of(
                "The connector drops records that fail: errors.tolerance is all, without a dead-letter topic.",
                "Their offsets are still committed, so the records are lost.",
                "Set errors.deadletterqueue.topic.name, so that failed records are kept.")
            : Explanation.of(
                "The source connector drops records that fail: errors.tolerance is all.",
                "Sources have no dead-letter topic, so a record that cannot be converted or sent is lost.",
                "Set errors.tolerance to none, so that the task stops on such a record."));
  }

  private static DeliveryHazard skipped(SkippingKeys.Skip skip, Connector connector) {
    Setting mode = skip.setting();
    boolean debezium = connector.isDebeziumSource();
    return EvidentHarms.skipped(
        mode.site(),
        skip.retries() ? FailureHandler.NO_RECOVERER : FailureHandler.LOGGING_HANDLER,
        connector.site(),
        Explanation.of(
            "%s that fail: %s is %s."
                .formatted(
                    debezium
                        ? "Debezium skips the change events"
                        : "The connector skips the records",
                    mode.spelling(),
                    mode.value().display()),
            debezium
                ? "It moves on in the database's log, so the changes never reach Kafka."
                : "Their offsets are still committed, so the records are lost.",
            "Set %s to %s.".formatted(mode.spelling(), skip.safeValue())));
  }

  private static Optional<DeliveryHazard> keylessUpsert(Connector connector) {
    return SinkWrites.withoutKey(connector, "upsert")
        .map(mode ->
            ineffective(
                mode,
                "JDBC sink cannot upsert without a primary key: %s is none."
                    .formatted(SinkWrites.keyMode(connector)),
                "The task fails on its first record.",
                "Set %s to kafka, or to record_key if a key stands for one row. An existing table needs that primary key."
                    .formatted(SinkWrites.keyMode(connector))));
  }

  private static DeliveryHazard swallowed(
      Setting setting, Connector connector, Explanation explanation) {
    return EvidentHarms.skipped(
        setting.site(), FailureHandler.LOGGING_HANDLER, connector.site(), explanation);
  }

  private static DeliveryHazard committedEarly(Setting autoCommit, Connector connector) {
    return EvidentHarms.acknowledgedEarly(
        autoCommit.site(),
        connector.site(),
        Explanation.of(
            "The sink's consumer commits before the connector flushes: %s is true."
                .formatted(autoCommit.spelling()),
            "A crash loses the records that the task has buffered but not yet written.",
            "Remove %s, so that Connect commits after each flush."
                .formatted(autoCommit.spelling())));
  }

  private static Optional<DeliveryHazard> repeatedInsert(Connector connector) {
    return Optional.of(connector)
        .filter(Connector::isSink)
        .map(SinkWrites::of)
        .filter(write -> write.kind() == EffectKind.SQL && write.isUnguarded())
        .map(write ->
            new DeliveryHazard.RepeatedWrite(
                write.site(),
                Explanation.of(
                    "JDBC sink inserts rows without a primary key, so a redelivered record adds a second row.",
                    "Connect redelivers the records since the last offset commit after a crash or rebalance.",
                    "Set insert.mode to upsert and %s to kafka, or to record_key if a key stands for one row. An existing table needs that primary key."
                        .formatted(SinkWrites.keyMode(connector)))));
  }

  /** The interval defaults to the worker's flush interval, which equals the default timeout. */
  private static Optional<DeliveryHazard> lateCommit(Connector connector) {
    ConnectConfig properties = connector.properties();
    Optional<Setting> boundary = properties.when(Connector.BOUNDARY, "interval");
    if (boundary.isEmpty()
        || !connector.isTransactional().orElse(connector.requiresExactlyOnce().isPresent())) {
      return Optional.empty();
    }
    ClientConfig producer = ConnectClients.producer(connector);
    Optional<Setting> ownTimeout = producer.lastSetting("transaction.timeout.ms");
    Optional<Long> timeout =
        number(
            ownTimeout.isPresent()
                ? ownTimeout.get().value().text()
                : Optional.of(MINUTE).filter(any -> producer.complete()));
    Optional<Long> interval =
        number(
            properties.lacks(INTERVAL)
                ? connector.ofWorkers(
                    worker -> worker.properties().textOr("offset.flush.interval.ms", MINUTE))
                : properties.text(INTERVAL));
    if (timeout.isEmpty() || interval.isEmpty() || interval.get() < timeout.get()) {
      return Optional.empty();
    }
    return Optional.of(
        new DeliveryHazard.LateCommit(
            properties.get(INTERVAL).orElseGet(boundary::get).site(),
            Explanation.of(
                "The connector commits every %d ms, but its transactions time out after %d ms."
                    .formatted(interval.get(), timeout.get()),
                "The broker can abort a transaction before its commit, and the task then fails.",
                "Set %s to %d or less.".formatted(INTERVAL, timeout.get() / 2))));
  }

  private static Optional<Long> number(Optional<String> text) {
    return text.filter(Numerals::fitsLong).map(Long::valueOf);
  }

  private static Optional<DeliveryHazard> ownId(Connector connector) {
    return connector
        .properties()
        .get("producer.override." + ConnectClients.TRANSACTIONAL_ID)
        .or(() ->
            connector.workers().stream()
                .flatMap(worker ->
                    worker.properties().get("producer." + ConnectClients.TRANSACTIONAL_ID).stream())
                .findFirst())
        .filter(any -> !connector.isSink())
        .map(id ->
            ineffective(
                id,
                "%s does not make a connector transactional.".formatted(id.spelling()),
                "A worker with exactly-once support replaces the id with one per task. On any other, the tasks fail.",
                "Remove it, and enable %s on the workers.".formatted(Worker.EXACTLY_ONCE)));
  }

  private static Optional<DeliveryHazard> forbiddenOverride(Connector connector) {
    return connector
        .ofWorkers(worker -> worker.properties().text("connector.client.config.override.policy"))
        .filter("None"::equals)
        .flatMap(any ->
            connector
                .properties()
                .stripped(connector.isSink() ? "consumer.override." : "producer.override.")
                .stream()
                .findFirst())
        .map(override ->
            ineffective(
                override,
                "%s is forbidden by the worker's override policy, None."
                    .formatted(override.spelling()),
                "The worker rejects the connector.",
                "Move the key to the worker without 'override.', or allow it in connector.client.config.override.policy."));
  }

  /**
   * With its workers in the sources, the rules on clients can also say what the consumer does
   * instead.
   */
  private static Optional<DeliveryHazard> lostIsolation(Connector connector) {
    return ConnectClients.consumer(connector)
        .filter(config ->
            connector.isSink()
                && connector.workers().isEmpty()
                && !config.mentions(ConnectClients.ISOLATION))
        .flatMap(config -> config.ignoredSetting(ConnectClients.ISOLATION))
        .filter(ignored -> ignored.setting().value().text().equals(Optional.of("read_committed")))
        .map(ignored ->
            ineffective(
                ignored.setting(),
                "%s has no effect on a connector.".formatted(ignored.setting().spelling()),
                ignored.reason(),
                "Rename the key to consumer.override.isolation.level."));
  }

  private static DeliveryHazard ineffective(
      Setting setting, String message, String why, String fix) {
    return new DeliveryHazard.IneffectiveSetting(setting.site(), Explanation.of(message, why, fix));
  }
}

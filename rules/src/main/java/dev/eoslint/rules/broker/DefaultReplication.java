package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.model.BrokerCluster;
import dev.eoslint.analyzer.model.BrokerCount;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.ExactlyOnce;
import java.util.Optional;
import java.util.stream.Stream;

/** Clusters that are too small for the default replication factor of the transaction log. */
final class DefaultReplication {
  private static final BrokerKey KEY = BrokerKey.TRANSACTION_LOG_REPLICATION_FACTOR;

  private DefaultReplication() {}

  /** Reports {@code cluster} if it cannot serve the transactions of an application beside it. */
  static Optional<Problem> tooHigh(BrokerCluster cluster, KafkaApplication application) {
    boolean tooSmall =
        cluster.size().precision() == BrokerCount.Precision.EXACT
            && cluster.size().number() < Integer.parseInt(KEY.defaultValue());
    boolean usesDefault =
        cluster.brokers().stream()
            .allMatch(broker -> broker.complete() && broker.lastSetting(KEY.key()).isEmpty());
    return tooSmall && usesDefault
        ? transactions(application)
            .filter(site -> cluster.module().contains(site.file()))
            .findFirst()
            .map(site -> problem(cluster).withRelated(site, "uses transactions"))
        : Optional.empty();
  }

  private static Stream<Site> transactions(KafkaApplication application) {
    Stream<Site> ids =
        application.producers().stream()
            .flatMap(producer -> producer.identities().stream())
            .map(TransactionalIdentity::site);
    Stream<Site> guarantees =
        application.streams().applications().stream()
            .flatMap(streams ->
                streams.configs().stream()
                    .flatMap(config -> ExactlyOnce.in(config, streams, application).stream()))
            .map(Setting::site);
    return Stream.of(
            ids, guarantees, application.transactions().stream().map(TransactionScope::begin))
        .flatMap(sites -> sites);
  }

  private static Problem problem(BrokerCluster cluster) {
    return Problem.at(
            cluster.brokers().get(0).site(),
            "%s defaults to %s, but %s."
                .formatted(KEY.key(), KEY.defaultValue(), cluster.size().evidence()))
        .withWhy(
            "Kafka cannot create the transaction log, so every initTransactions() call times out.")
        .withFix(
            "For development, set KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR to "
                + cluster.size().number()
                + " and KAFKA_TRANSACTION_STATE_LOG_MIN_ISR to 1. In production, run three"
                + " brokers.");
  }
}

package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.model.CreatedTopic;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges the replicas of topics that code creates and that transactions write to. */
final class CreatedTopicDurability {

  private CreatedTopicDurability() {}

  /** Returns what is wrong with the topics of an application. */
  static List<Problem> judge(KafkaApplication application) {
    TransactionalTopics transactional = TransactionalTopics.of(application);
    List<Problem> problems = new ArrayList<>();
    for (CreatedTopic topic : application.createdTopics()) {
      Optional<TransactionalTopics.Writer> writer =
          transactional
              .writer(topic.name())
              .filter(known -> !Topics.isOfNoValue(topic, application));
      if (writer.isPresent()) {
        of(topic).map(writer.get()::explain).ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Optional<Problem> of(CreatedTopic topic) {
    Optional<SharedValue> replicas = SharedValue.number(topic, Keys.REPLICATION_FACTOR);
    Optional<SharedValue> inSync = SharedValue.number(topic, BrokerKey.MIN_INSYNC_REPLICAS.key());
    if (replicas.filter(stated -> stated.number() == 1).isPresent()) {
      return replicas.map(stated -> singleReplica(topic, stated));
    }
    return inSync.flatMap(stated ->
        replicas
            .filter(known -> known.number() > 1)
            .map(known -> InSync.judge(known, stated))
            .orElseGet(() -> withoutReplicas(topic, stated)));
  }

  private static Problem singleReplica(CreatedTopic topic, SharedValue replicas) {
    return replicas
        .problem(
            "Topic '%s' is written in transactions but created with one replica."
                .formatted(topic.name()))
        .withWhy(Counts.SINGLE_REPLICA)
        .withFix(
            replicas
                .changeTo(Counts.REPLICAS)
                .text(
                    " on clusters with at least three brokers. An existing topic also needs a"
                        + " partition reassignment."));
  }

  private static Optional<Problem> withoutReplicas(CreatedTopic topic, SharedValue inSync) {
    return inSync.number() == 1
        ? Optional.of(
            inSync
                .problem(
                    "%s for topic '%s', which is written in transactions."
                        .formatted(inSync.phrase(), topic.name()))
                .withWhy(InSync.SINGLE_ACK)
                .withFix(InSync.requireTwo(inSync)))
        : Optional.empty();
  }
}

package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.model.BrokerCluster;
import dev.eoslint.analyzer.model.DeclaredTopic;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports topics, and brokers that create topics, with too few replicas of each record.
 *
 * <p>Source: the class documentation of {@code KafkaProducer}, which asks for at least three
 * replicas and {@code min.insync.replicas=2} for topics with transactions.
 */
@RuleInfo(
    name = "broker-data-durability",
    title = "Replication factor or min.insync.replicas too low",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "min.insync.replicas is at or above the replication factor",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"broker", "durability"})
@Needs
public final class BrokerDataDurability implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (BrokerCluster cluster : application.clusters()) {
      if (cluster.size().isSeveral() && !cluster.isForDevelopment()) {
        problems.addAll(ofCluster(cluster));
      }
    }
    for (DeclaredTopic topic : application.topics()) {
      if (!Topics.isOfNoValue(topic)) {
        problems.addAll(ofTopic(topic));
      }
    }
    problems.addAll(CreatedTopicDurability.judge(application));
    return problems;
  }

  private static List<Problem> ofCluster(BrokerCluster cluster) {
    List<Problem> problems = new ArrayList<>();
    List<SharedValue> replicas = SharedValue.numbers(cluster, BrokerKey.DEFAULT_REPLICATION_FACTOR);
    replicas.stream()
        .filter(stated -> stated.number() == 1)
        .map(stated -> Counts.explained(singleReplica(stated, cluster), cluster.size()))
        .forEach(problems::add);
    if (replicas.size() == 1) {
      SharedValue.numbers(cluster, BrokerKey.MIN_INSYNC_REPLICAS).stream()
          .flatMap(inSync -> InSync.judge(replicas.get(0), inSync).stream())
          .forEach(problems::add);
    }
    return problems;
  }

  private static Problem singleReplica(SharedValue replicas, BrokerCluster cluster) {
    return replicas
        .problem("%s, although %s.".formatted(replicas.phrase(), cluster.size().evidence()))
        .withWhy(Counts.SINGLE_REPLICA)
        .withFix(replicas.raiseReplicasTo(Counts.advisedReplicas(cluster.size())));
  }

  private static List<Problem> ofTopic(DeclaredTopic topic) {
    List<Problem> problems = new ArrayList<>();
    Optional<SharedValue> replicas = SharedValue.number(topic, Keys.REPLICATION_FACTOR);
    Optional<BrokerCluster> several = topic.cluster().filter(cluster -> cluster.size().isSeveral());
    replicas
        .filter(stated -> stated.number() == 1)
        .flatMap(stated -> several.map(cluster -> singleReplica(topic, stated, cluster)))
        .ifPresent(problems::add);
    replicas
        .flatMap(stated ->
            SharedValue.number(topic, BrokerKey.MIN_INSYNC_REPLICAS.key())
                .flatMap(inSync -> InSync.judge(stated, inSync)))
        .ifPresent(problems::add);
    return problems;
  }

  private static Problem singleReplica(
      DeclaredTopic topic, SharedValue replicas, BrokerCluster cluster) {
    return Counts.explained(
        replicas
            .problem(
                "Topic '%s' has one replica, although %s."
                    .formatted(topic.name(), cluster.size().evidence()))
            .withWhy(Counts.SINGLE_REPLICA)
            .withFix(replicas.raiseReplicasTo(Counts.advisedReplicas(cluster.size()))),
        cluster.size());
  }
}

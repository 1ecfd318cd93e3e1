package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.model.BrokerCluster;
import dev.eoslint.analyzer.model.CreatedTopic;
import dev.eoslint.analyzer.model.DeclaredTopic;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports that an out-of-sync replica may become the leader of a partition.
 *
 * <p>Source: {@code unclean.leader.election.enable} in Kafka's documentation. The transaction log
 * itself forces it off: {@code TransactionStateManager.transactionTopicConfigs}.
 */
@RuleInfo(
    name = "broker-unclean-election",
    title = "Unclean leader election is enabled",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"broker", "durability"})
@Needs
public final class BrokerUncleanElection implements Rule {

  private static final BrokerKey KEY = BrokerKey.UNCLEAN_LEADER_ELECTION;
  private static final String WHY =
      "An out-of-sync replica can become leader, which discards committed records.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (BrokerCluster cluster : application.clusters()) {
      if (!cluster.isForDevelopment()) {
        SharedValue.values(cluster, KEY).stream()
            .filter(stated -> stated.value().equals("true"))
            .map(stated ->
                stated
                    .problem("%s for the whole cluster.".formatted(stated.phrase()))
                    .withWhy(WHY)
                    .withFix(stated.changeTo(false).text()))
            .forEach(problems::add);
      }
    }
    for (DeclaredTopic topic : application.topics()) {
      if (!Topics.isOfNoValue(topic)) {
        SharedValue.value(topic, KEY.key())
            .flatMap(stated -> ofTopic(stated, topic.name()))
            .ifPresent(problems::add);
      }
    }
    for (CreatedTopic topic : application.createdTopics()) {
      if (!Topics.isOfNoValue(topic, application)) {
        SharedValue.value(topic, KEY.key())
            .flatMap(stated -> ofTopic(stated, topic.name()))
            .ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Optional<Problem> ofTopic(SharedValue stated, String topic) {
    return stated.value().equals("true")
        ? Optional.of(
            stated
                .problem("%s for topic '%s'.".formatted(stated.phrase(), topic))
                .withWhy(WHY)
                .withFix(stated.changeTo(false).text()))
        : Optional.empty();
  }
}

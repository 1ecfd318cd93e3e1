package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.BrokerCluster;
import dev.eoslint.analyzer.model.BrokerCount;
import dev.eoslint.analyzer.model.BrokerCount.Precision;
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
import java.util.stream.Stream;

/**
 * A rule that reports a transaction log or a log of committed offsets with too few replicas, and
 * one that cannot be created or written.
 *
 * <p>Source: {@code TransactionLogConfig}, {@code GroupCoordinatorConfig}; {@code
 * Partition.effectiveMinIsr}, which caps the minimum by the number of replicas since 3.7.
 */
@RuleInfo(
    name = "broker-transaction-log-durability",
    title = "Transaction log is under-replicated",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf =
        "the settings keep the brokers from creating or writing the transaction log or the offsets topic",
    infoIf =
        "the replication factor is 2, min.isr is 1 with only two brokers, or the cluster is one for development",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"broker", "transactions", "durability"})
@Needs
public final class BrokerTransactionLogDurability implements Rule {

  private static final int IN_SYNC = 2;
  private static final KafkaVersion CAPPED_SINCE = KafkaVersion.of(3, 7);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (BrokerCluster cluster : application.clusters()) {
      DefaultReplication.tooHigh(cluster, application).ifPresent(problems::add);
      Facts facts = Facts.of(cluster);
      if (cluster.size().isSeveral() && cluster.development().isEmpty()) {
        problems.addAll(ofSeveralBrokers(facts));
      } else if (Clients.useTransactions(cluster, application)) {
        mostImportant(facts).ifPresent(problems::add);
      }
    }
    return problems;
  }

  /** What fails at once, however small the cluster, or else one hint for those who copy it. */
  private static Optional<Problem> mostImportant(Facts facts) {
    return broken(facts)
        .or(() ->
            Stream.concat(
                    facts.replicas().stream().filter(stated -> stated.number() < IN_SYNC),
                    facts.inSync().stream().filter(stated -> stated.number() < IN_SYNC))
                .findFirst()
                .map(stated -> hint(stated, facts.cluster())));
  }

  private static Optional<Problem> broken(Facts facts) {
    return facts.replicas().stream()
        .flatMap(replicas -> uncreatable(replicas, facts).stream())
        .findFirst()
        .or(() -> unwritable(facts).filter(BrokerTransactionLogDurability::isError));
  }

  private static boolean isError(Problem problem) {
    return problem.severity().filter(Severity.ERROR::equals).isPresent();
  }

  private static List<Problem> ofSeveralBrokers(Facts facts) {
    List<Problem> problems = new ArrayList<>();
    for (SharedValue replicas : facts.replicas()) {
      uncreatable(replicas, facts)
          .or(() -> tooFewReplicas(replicas, facts))
          .map(problem -> withInSync(problem, facts))
          .ifPresent(problems::add);
    }
    unwritable(facts).ifPresent(problems::add);
    facts.inSync().stream()
        .filter(stated -> stated.number() < IN_SYNC && !facts.hasSingleReplica())
        .map(stated -> tooFewInSync(stated, facts))
        .forEach(problems::add);
    for (SharedValue offsets :
        SharedValue.numbers(facts.cluster(), BrokerKey.OFFSETS_REPLICATION_FACTOR)) {
      uncreatableOffsets(offsets, facts)
          .or(() -> tooFewReplicasOfOffsets(offsets, facts))
          .ifPresent(problems::add);
    }
    return problems;
  }

  private static Problem withInSync(Problem problem, Facts facts) {
    Problem extended = problem;
    for (SharedValue inSync : facts.inSync()) {
      extended = inSync.number() < IN_SYNC ? inSync.addTo(extended) : extended;
    }
    return extended;
  }

  private static Optional<Problem> uncreatable(SharedValue replicas, Facts facts) {
    return facts.asksForMoreThanThereAre(replicas)
        ? Optional.of(
            facts
                .withCount(
                    replicas
                        .problem(
                            "%s, but %s.".formatted(replicas.phrase(), facts.size().evidence()))
                        .withWhy(
                            "Kafka cannot create the transaction log, so every initTransactions()"
                                + " call times out.")
                        .withFix(
                            replicas
                                .changeTo(facts.size().number())
                                .text(" and keep transaction.state.log.min.isr no higher.")))
                .withSeverity(Severity.ERROR))
        : Optional.empty();
  }

  private static Optional<Problem> uncreatableOffsets(SharedValue replicas, Facts facts) {
    return facts.asksForMoreThanThereAre(replicas)
        ? Optional.of(
            facts
                .withCount(
                    replicas
                        .problem(
                            "%s, but %s.".formatted(replicas.phrase(), facts.size().evidence()))
                        .withWhy(
                            "Kafka cannot create the offsets topic, so no consumer group can"
                                + " commit.")
                        .withFix(replicas.changeTo(facts.size().number()).text()))
                .withSeverity(Severity.ERROR))
        : Optional.empty();
  }

  private static Optional<Problem> tooFewReplicas(SharedValue replicas, Facts facts) {
    if (!facts.couldHaveMore(replicas)) {
      return Optional.empty();
    }
    String why =
        replicas.number() < IN_SYNC
            ? "If the only replica of the transaction log is lost, transactions hang or"
                + " become partly visible."
            : "With one broker down, the transaction log has a single replica or rejects"
                + " writes.";
    return Optional.of(
        facts
            .withCount(
                replicas
                    .problem(
                        "%s, although %s.".formatted(replicas.phrase(), facts.size().evidence()))
                    .withWhy(why)
                    .withFix(replicas.raiseReplicasTo(facts.advised()) + thenInSync(facts)))
            .withSeverity(severity(replicas)));
  }

  /** The minimum comes last: brokers before 3.7 reject writes while it exceeds the replicas. */
  private static String thenInSync(Facts facts) {
    return facts.inSync().stream()
        .filter(stated -> stated.number() < IN_SYNC && facts.advised() > IN_SYNC)
        .findFirst()
        .map(stated -> " After that, %s.".formatted(stated.changeTo(IN_SYNC).clause()))
        .orElse("");
  }

  /** Two replicas survive the loss of one broker. */
  private static Severity severity(SharedValue replicas) {
    return replicas.number() < IN_SYNC ? Severity.WARNING : Severity.INFO;
  }

  private static Optional<Problem> tooFewReplicasOfOffsets(SharedValue replicas, Facts facts) {
    if (!facts.couldHaveMore(replicas)) {
      return Optional.empty();
    }
    return Optional.of(
        facts
            .withCount(
                replicas
                    .problem(
                        "%s, although %s.".formatted(replicas.phrase(), facts.size().evidence()))
                    .withWhy("If committed offsets are lost, consumers reprocess or skip records.")
                    .withFix(replicas.raiseReplicasTo(facts.advised())))
            .withSeverity(severity(replicas)));
  }

  /** On two brokers, a minimum of two would stop transactions whenever one of them restarts. */
  private static Problem tooFewInSync(SharedValue inSync, Facts facts) {
    return facts.withCount(
        inSync
            .problem("%s, although %s.".formatted(inSync.phrase(), facts.size().evidence()))
            .withWhy(
                "The outcome of a transaction can be stored on a single replica and lost with it.")
            .withSeverity(facts.size().number() > IN_SYNC ? Severity.WARNING : Severity.INFO)
            .withFix(InSync.requireTwo(inSync)));
  }

  private static Optional<Problem> unwritable(Facts facts) {
    if (facts.replicas().size() != 1 || facts.inSync().size() != 1) {
      return Optional.empty();
    }
    SharedValue replicas = facts.replicas().get(0);
    SharedValue inSync = facts.inSync().get(0);
    if (inSync.number() <= replicas.number()) {
      return Optional.empty();
    }
    boolean rejected =
        facts.cluster().brokers().stream()
            .flatMap(broker -> broker.version().stream())
            .anyMatch(version -> !version.isMinorOrLater(CAPPED_SINCE));
    if (rejected) {
      return Optional.of(
          replicas
              .addTo(
                  inSync
                      .problem(
                          "%s, but the transaction log's replication factor is %s."
                              .formatted(inSync.phrase(), replicas.number()))
                      .withWhy(
                          "Brokers before 3.7 reject every write to the log, so initTransactions()"
                              + " times out.")
                      .withFix(inSync.changeTo(Math.min(IN_SYNC, replicas.number())).text()))
              .withSeverity(Severity.ERROR));
    }
    return replicas.number() < IN_SYNC
        ? Optional.empty()
        : Optional.of(
            replicas.addTo(
                inSync
                    .problem(
                        "%s, but the transaction log's replication factor is %s."
                            .formatted(inSync.phrase(), replicas.number()))
                    .withWhy(
                        "Brokers before 3.7 reject every write to the log; later ones need all"
                            + " replicas in sync.")
                    .withFix(InSync.requireTwo(inSync))));
  }

  private static Problem hint(SharedValue stated, BrokerCluster cluster) {
    return stated
        .problem("%s, which is only safe for development.".formatted(stated.phrase()))
        .withWhy(
            ("Losing one broker can lose transaction state. This looks like a development"
                    + " cluster: %s.")
                .formatted(cluster.development().orElse(cluster.size().evidence())))
        .withFix(
            "In production, use transaction.state.log.replication.factor=3 and"
                + " transaction.state.log.min.isr=2.")
        .withSeverity(Severity.INFO)
        .withConfidence(Confidence.LOW);
  }

  /**
   * What a cluster says of its transaction log.
   *
   * @param cluster the cluster
   * @param replicas the numbers of replicas that its brokers state
   * @param inSync the numbers of replicas in sync that they state
   */
  private record Facts(
      BrokerCluster cluster, List<SharedValue> replicas, List<SharedValue> inSync) {

    static Facts of(BrokerCluster cluster) {
      return new Facts(
          cluster,
          SharedValue.numbers(cluster, BrokerKey.TRANSACTION_LOG_REPLICATION_FACTOR),
          SharedValue.numbers(cluster, BrokerKey.TRANSACTION_LOG_MIN_ISR));
    }

    BrokerCount size() {
      return cluster.size();
    }

    boolean hasSingleReplica() {
      return replicas.stream().anyMatch(stated -> stated.number() < IN_SYNC);
    }

    boolean asksForMoreThanThereAre(SharedValue stated) {
      return size().precision() == Precision.EXACT && stated.number() > size().number();
    }

    boolean couldHaveMore(SharedValue stated) {
      return stated.number() < advised();
    }

    int advised() {
      return Counts.advisedReplicas(size());
    }

    Problem withCount(Problem problem) {
      return Counts.explained(problem, size());
    }
  }
}

package dev.eoslint.rules.broker;

import dev.eoslint.analyzer.kafka.BrokerKey;
import dev.eoslint.analyzer.model.BrokerCluster;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.TransactionVersion;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A rule that reports brokers that append to a partition without asking whether its transaction is
 * open, or that cannot tell one transaction of a producer from the next.
 *
 * <p>Source: KIP-890.
 */
@RuleInfo(
    name = "broker-transaction-verification-disabled",
    title = "Transaction verification is disabled",
    since = "0.1.0",
    severity = Severity.WARNING,
    infoIf = "a command leaves transaction.version at 0 or 1",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    kafkaVersions = "brokers 3.6 and later",
    tags = {"broker", "transactions"})
@Needs
public final class BrokerTransactionVerificationDisabled implements Rule {

  private static final Set<String> OLD_PROTOCOLS = Set.of("0", "1");

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (BrokerCluster cluster : application.clusters()) {
      if (!cluster.isForDevelopment()) {
        SharedValue.values(cluster, BrokerKey.PARTITION_VERIFICATION).stream()
            .filter(stated -> stated.value().equals("false"))
            .map(stated ->
                stated
                    .problem(
                        "%s, so brokers do not verify transactional writes."
                            .formatted(stated.phrase()))
                    .withWhy(
                        "A late write can leave a hanging transaction that blocks"
                            + " read_committed consumers indefinitely.")
                    .withFix(stated.changeTo(true).text()))
            .forEach(problems::add);
      }
    }
    application.transactionVersions().stream()
        .filter(version -> OLD_PROTOCOLS.contains(version.level()))
        .map(BrokerTransactionVerificationDisabled::oldProtocol)
        .forEach(problems::add);
    return problems;
  }

  private static Problem oldProtocol(TransactionVersion version) {
    return Problem.at(
            version.site(),
            "This command pins transaction.version to %s.".formatted(version.level()))
        .withWhy(
            "Producers keep their epoch between transactions, so a late write can join"
                + " the next transaction.")
        .withFix("Use transaction.version=2 once all brokers run Kafka 4.0 or later.")
        .withSeverity(Severity.INFO);
  }
}

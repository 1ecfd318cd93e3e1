package dev.eoslint.rules.streams;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.LocalServers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports internal topics of Kafka Streams that only one broker holds.
 *
 * <p>Source: {@code StreamsConfig.REPLICATION_FACTOR_CONFIG}.
 */
@RuleInfo(
    name = "streams-internal-topics-under-replicated",
    title = "Streams internal topics have one replica",
    since = "0.1.0",
    severity = Severity.WARNING,
    evidence = EvidenceClass.RISK,
    confidence = Confidence.MEDIUM,
    tags = {"streams", "durability"})
@Needs
public final class StreamsInternalTopicsUnderReplicated implements Rule {

  private static final KafkaVersion BROKER_DECIDES_SINCE = KafkaVersion.of(3, 0);

  private static final int REPLICAS = 3;
  private static final String WHY =
      "Losing one broker loses state and records, whatever the processing guarantee.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    return Streams.judgeEach(
        application,
        configured ->
            isForDevelopment(configured)
                ? List.of()
                : Stream.concat(explicit(configured).stream(), byDefault(configured).stream())
                    .toList());
  }

  private static Optional<Problem> explicit(Streams.Configured configured) {
    return configured
        .certain(Keys.REPLICATION_FACTOR)
        .filter(setting -> Streams.text(setting).equals("1"))
        .filter(setting -> !isFileForDevelopment(setting.site()))
        .map(setting ->
            configured.explained(
                Problem.at(
                        setting.site(),
                        "%s, so internal topics have one replica."
                            .formatted(configured.phrase(setting)))
                    .withWhy(WHY)
                    .withFix(fix(configured))));
  }

  private static Optional<Problem> byDefault(Streams.Configured configured) {
    KafkaApplication whole = configured.whole();
    boolean oneByDefault =
        configured.knowsVersion()
            && !configured.version().isMinorOrLater(BROKER_DECIDES_SINCE)
            && configured.exactlyOnce().isPresent()
            && whole.effective(
                    configured.application(), configured.config(), Keys.REPLICATION_FACTOR)
                instanceof Effective.DefaultApplies byDefault
            && byDefault.value().equals("1");
    return oneByDefault
        ? Optional.of(
            configured.explained(
                Problem.at(
                        configured.config().siteOfMissing(configured.application().creation()),
                        "replication.factor is not set%s and defaults to 1 in Kafka Streams %s."
                            .formatted(
                                configured.inProfile(Keys.REPLICATION_FACTOR),
                                configured.version()))
                    .withWhy(WHY)
                    .withFix(fix(configured))))
        : Optional.empty();
  }

  private static boolean isForDevelopment(Streams.Configured configured) {
    boolean profile = configured.config().profile().filter(Environments::isDevelopment).isPresent();
    return profile
        || SettingResolver.possible(configured.config(), Keys.BOOTSTRAP_SERVERS)
            .map(Setting::value)
            .filter(LocalServers::isOne)
            .isPresent();
  }

  /** The folders of Java code are named after its package and say nothing. */
  private static boolean isFileForDevelopment(Site site) {
    return !site.isInCode() && Environments.isDevelopment(site.file());
  }

  private static String fix(Streams.Configured configured) {
    return configured
        .set(Keys.REPLICATION_FACTOR, REPLICAS)
        .text(" (needs three brokers). Existing topics also need a partition reassignment.");
  }
}

package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.ShareConsumer;
import dev.eoslint.analyzer.model.ShareUse;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingRemoval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports share groups that are used as if they could take part in a transaction.
 *
 * <p>Source: {@code ShareConsumer}, which has no group metadata; {@code ShareConsumerConfig}, which
 * rejects these keys; KIP-932.
 */
@RuleInfo(
    name = "share-consumer-in-transaction",
    title = "Share consumer in a transaction",
    since = "0.1.0",
    severity = Severity.ERROR,
    confidence = Confidence.HIGH,
    tags = {"consumer", "transactions", "share-groups"})
@Needs
public final class ShareConsumerInTransaction implements Rule {

  private static final List<String> REJECTED =
      List.of(Keys.ISOLATION_LEVEL, Keys.AUTO_COMMIT, Keys.OFFSET_RESET);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    application.consuming().shareUses().stream()
        .map(ShareConsumerInTransaction::problem)
        .forEach(problems::add);
    for (ShareConsumer consumer : application.consuming().shareConsumers()) {
      for (String key : REJECTED) {
        set(key, consumer)
            .map(setting -> rejected(setting, consumer, application))
            .ifPresent(problems::add);
      }
    }
    return problems;
  }

  private static Problem problem(ShareUse use) {
    boolean records = use.kind() == ShareUse.Kind.RECORDS;
    return Problem.at(
            use.poll(),
            records
                ? "Records from a share group are processed in a transaction."
                : "Offsets of share group records are sent to a transaction.")
        .withWhy(
            records
                ? "Acknowledgments are not transactional: a record can be redelivered after a"
                    + " commit, or acknowledged despite an abort."
                : "A share group has no committed offsets, so the call fails or has no effect.")
        .withFix(
            "Read in a consumer group with isolation.level=read_committed, and commit its offsets in the transaction: with"
                + " sendOffsetsToTransaction(), or a listener container that has a Kafka transaction manager.")
        .withRelated(use.begin(), "the transaction")
        .withRelated(use.site(), records ? "sends" : "sends offsets");
  }

  private static Optional<Setting> set(String key, ShareConsumer consumer) {
    return SettingResolver.certain(consumer.config(), key);
  }

  private static Problem rejected(
      Setting setting, ShareConsumer consumer, KafkaApplication application) {
    String removal = new SettingRemoval(setting, application).text();
    return Problem.at(
            setting.site(), "%s is not allowed on a share consumer.".formatted(setting.spelling()))
        .withWhy("The KafkaShareConsumer constructor throws ConfigException.")
        .withFix(
            setting.key().equals(Keys.AUTO_COMMIT)
                ? removal + "."
                : "%s and set the group configuration share.%s instead."
                    .formatted(removal, setting.key()))
        .withRelated(consumer.creation(), "the share consumer");
  }
}

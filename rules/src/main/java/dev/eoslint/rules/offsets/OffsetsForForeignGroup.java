package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.GroupReference;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.TransactionalOffsets;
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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A rule that reports offsets that are stored under a group that the consumer is not in.
 *
 * <p>Source: {@code TransactionManager.txnOffsetCommitHandler}: the broker takes the group as it is
 * given.
 */
@RuleInfo(
    name = "offsets-for-foreign-group",
    title = "Offsets committed for the wrong group",
    since = "0.1.0",
    severity = Severity.ERROR,
    confidence = Confidence.HIGH,
    tags = {"consumer", "transactions", "offsets"})
@Needs
public final class OffsetsForForeignGroup implements Rule {

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (TransactionalOffsets offsets : application.protocol().offsets()) {
      Optional<String> named = named(offsets.group());
      Optional<String> own = offsets.polled().flatMap(OffsetsForForeignGroup::groupOf);
      if (named.isPresent() && own.isPresent() && !named.equals(own)) {
        problems.add(otherGroup(offsets, named.get(), own.get(), application));
      } else if (offsets.foreign() && offsets.polled().isPresent()) {
        problems.add(otherConsumer(offsets));
      }
    }
    return problems;
  }

  private static Optional<String> named(GroupReference group) {
    if (group instanceof GroupReference.Bare bare) {
      return bare.groupId().text();
    }
    return group instanceof GroupReference.GroupId id ? id.groupId().text() : Optional.empty();
  }

  /** The group of a consumer is known only where all its configurations agree. */
  private static Optional<String> groupOf(Consumer consumer) {
    Set<Optional<String>> groups =
        consumer.configs().stream()
            .map(config ->
                SettingResolver.certain(config, Keys.GROUP_ID)
                    .flatMap(setting -> setting.value().text()))
            .collect(Collectors.toSet());
    return groups.size() == 1 ? groups.iterator().next() : Optional.empty();
  }

  private static Problem otherGroup(
      TransactionalOffsets offsets, String named, String own, KafkaApplication application) {
    return Problem.at(
            offsets.site(),
            "Offsets are sent for group '%s', but the consumer is in group '%s'."
                .formatted(named, own))
        .withWhy(
            "The consumer's own group never advances, so a restart processes everything"
                + " again.")
        .withFix(
            application.versions().hasGroupMetadataAt(offsets.site())
                ? "Pass consumer.groupMetadata() to sendOffsetsToTransaction()."
                : "Pass the consumer's group.id to sendOffsetsToTransaction().")
        .withRelated(offsets.polled().orElseThrow().creation(), "the consumer")
        .withPath(offsets.path());
  }

  private static Problem otherConsumer(TransactionalOffsets offsets) {
    return Problem.at(
            offsets.site(), "Offsets are sent with the group metadata of a different consumer.")
        .withWhy("They are rejected or stored for the wrong group.")
        .withFix("Pass groupMetadata() of the consumer that polled the records.")
        .withRelated(offsets.polled().orElseThrow().creation(), "the consumer that polled")
        .withPath(offsets.path());
  }
}

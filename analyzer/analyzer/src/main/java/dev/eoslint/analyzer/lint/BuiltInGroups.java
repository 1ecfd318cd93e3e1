package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.rule.PageText;
import dev.eoslint.analyzer.rule.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Sorts the built-in rules into groups. A rule belongs to the first topic that matches it, and a
 * custom rule to none.
 *
 * <p>A released rule must stay in its group, or the suppressions that name the group stop working.
 */
final class BuiltInGroups {

  private static final String RULES = "dev.eoslint.rules.";

  private static final List<Topic> MAIN_TOPICS =
      List.of(
          new Topic(
              "auto-commit",
              "Auto-commit in a transactional pipeline",
              named("auto-commit-in-transactional-loop")),
          new Topic(
              "isolation-level",
              "Missing isolation.level",
              named("pipeline-reads-uncommitted", "transactional-topic-read-uncommitted")),
          new Topic(
              "shared-transactional-id",
              "Shared transactional.id",
              named(
                  "hardcoded-transactional-id",
                  "fixed-transactional-id-with-replicas",
                  "transactional-id-reused-across-files",
                  "transactional-id-shared-in-process")),
          new Topic(
              "idempotency-keys",
              "HTTP and database calls without an idempotency key",
              inPackage(RULES + "effect")));

  private static final List<Topic> OTHER_TOPICS =
      List.of(
          new Topic(
              "transactional-pipelines", "Transactional pipelines", inPackage(RULES + "pipeline")),
          new Topic("offsets", "Offsets", inPackage(RULES + "offsets")),
          new Topic(
              "transaction-api",
              "Transaction API and error handling",
              inPackage(RULES + "protocol")),
          new Topic(
              "client-identity", "Producer and consumer identity", inPackage(RULES + "identity")),
          new Topic(
              "at-least-once-delivery", "At-least-once delivery", inPackage(RULES + "delivery")),
          new Topic(
              "client-configuration", "Client configuration", inPackage(RULES + "configuration")),
          new Topic("timeouts", "Timeouts and transaction size", inPackage(RULES + "timing")),
          new Topic("kafka-streams", "Kafka Streams", inPackage(RULES + "streams")),
          new Topic("flink", "Flink", inPackage(RULES + "checkpoint")),
          new Topic("kafka-connect", "Kafka Connect", inPackage(RULES + "connect")),
          new Topic("brokers", "Brokers and topics", inPackage(RULES + "broker")),
          new Topic("coverage", "What was not checked", named("not-checked")),
          new Topic("promises", "Promises", named("unmatched-guarantee", "unmet-guarantee")),
          new Topic(
              "suppressions",
              "Suppressions",
              named(
                  "suppression-without-reason",
                  "unknown-rule-in-suppression",
                  "unused-suppression")));

  private record Topic(String name, String title, Predicate<RuleDescription> matches) {}

  private BuiltInGroups() {}

  /** Returns the groups that have any of {@code rules}, each before the groups that it holds. */
  static List<RuleGroup> of(List<RuleDescription> rules) {
    List<RuleDescription> remaining = new ArrayList<>(rules);
    List<RuleGroup> groups = new ArrayList<>();
    MAIN_TOPICS.forEach(topic -> groups.add(take(topic, remaining)));
    List<RuleDescription> main = groups.stream().flatMap(group -> group.rules().stream()).toList();
    groups.add(0, new RuleGroup(RuleGroup.MAIN_CHECKS, "The four main checks", main));
    OTHER_TOPICS.forEach(topic -> groups.add(take(topic, remaining)));
    return groups.stream().filter(group -> !group.rules().isEmpty()).toList();
  }

  private static RuleGroup take(Topic topic, List<RuleDescription> remaining) {
    List<RuleDescription> rules = remaining.stream().filter(topic.matches()).toList();
    remaining.removeIf(topic.matches());
    return new RuleGroup(topic.name(), topic.title(), rules);
  }

  private static Predicate<RuleDescription> named(String... names) {
    return rule -> List.of(names).contains(rule.name());
  }

  private static Predicate<RuleDescription> inPackage(String name) {
    return rule ->
        rule.page() instanceof PageText.Resource page && page.owner().getPackageName().equals(name);
  }
}

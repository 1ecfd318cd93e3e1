package dev.eoslint.rules.offsets;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.GroupCall;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.hazard.HazardText;
import dev.eoslint.rules.setting.AutoCommit;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A rule that reports consumers without a group that do what needs one.
 *
 * <p>Source: {@code ClassicKafkaConsumer.throwIfGroupIdNotDefined}, {@code
 * ConsumerConfig.maybeOverrideEnableAutoCommit}, {@code KafkaConsumer}.
 */
@RuleInfo(
    name = "group-id-missing",
    title = "Consumer has no group.id",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "the consumer joins a new group at each start, or group.id is blank and the Kafka version is unknown",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    tags = {"consumer", "configuration", "offsets"})
@Needs
public final class GroupIdMissing implements Rule {

  /** Since then the default is no group at all, instead of a group with an empty name. */
  private static final KafkaVersion FIRST_WITHOUT_DEFAULT = KafkaVersion.of(2, 2);

  private static final KafkaVersion FIRST_TO_REJECT_BLANK = KafkaVersion.of(4, 0);

  private static final String UNLESS_BROADCAST =
      "If every instance needs every record, as for a cache, suppress this finding: a fixed group gives each record to one instance.";

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Problem> problems = new ArrayList<>();
    for (GroupCall call : application.consuming().groupCalls()) {
      if (isWithoutGroup(call.consumer(), application)) {
        problems.add(problem(call));
      }
    }
    for (Consumer consumer : application.consumers()) {
      if (isPlain(consumer)) {
        for (ClientConfig config : consumer.configs()) {
          autoCommit(consumer, config, application).ifPresent(problems::add);
          blank(consumer, config, application).ifPresent(problems::add);
        }
      }
    }
    application
        .hazards(DeliveryHazard.AnonymousGroup.class)
        .map(GroupIdMissing::anonymous)
        .forEach(problems::add);
    application.pipelines().stream()
        .filter(pipeline -> pipeline.transaction().isPresent())
        .flatMap(pipeline -> SettingResolver.possible(pipeline.consumer(), Keys.GROUP_ID))
        .filter(group -> !group.conditional() && group.value().hasPart(Value.Random.class))
        .distinct()
        .map(GroupIdMissing::random)
        .forEach(problems::add);
    return problems;
  }

  private static Problem random(Setting group) {
    return Problem.at(
            group.site(),
            "The consumer of a transactional pipeline joins a new group at each start.")
        .withWhy(
            "The offsets that its transactions commit are never used again, so a restart skips or repeats records.")
        .withFix("Set %s to a name that stays the same.".formatted(group.spelling()))
        .unless(UNLESS_BROADCAST, "")
        .withSeverity(Severity.WARNING);
  }

  private static Problem anonymous(DeliveryHazard.AnonymousGroup listener) {
    return new HazardText(
            "Listener has no consumer group, so it joins a new one at each start.",
            "It keeps no offsets across restarts, so it skips or repeats records, and each instance processes every record.",
            "Give the listener a consumer group.")
        .at(listener)
        .unless(UNLESS_BROADCAST, "")
        .withSeverity(Severity.WARNING)
        .withRelated(listener.processing(), "processes the record");
  }

  /** A file alone does not show what the code that reads it adds. */
  private static boolean isPlain(Consumer consumer) {
    return !consumer.framework().adjustsSettings() && consumer.creation().isInCode();
  }

  private static boolean isWithoutGroup(Consumer consumer, KafkaApplication application) {
    return isPlain(consumer)
        && application.versions().at(consumer.creation()).isMinorOrLater(FIRST_WITHOUT_DEFAULT)
        && consumer.configs().stream().allMatch(GroupIdMissing::isWithoutGroup);
  }

  private static boolean isWithoutGroup(ClientConfig config) {
    return config.complete() && !config.mentions(Keys.GROUP_ID);
  }

  private static Problem problem(GroupCall call) {
    return Problem.at(
            call.consumer().creation(),
            "%s() is called on a consumer without group.id.".formatted(call.method()))
        .withWhy("The call throws InvalidGroupIdException.")
        .withFix(setGroup(call.consumer()).text())
        .withRelated(call.site(), "needs a group");
  }

  private static Optional<Problem> autoCommit(
      Consumer consumer, ClientConfig config, KafkaApplication application) {
    boolean relevant = isWithoutGroup(consumer, application) && isWithoutGroup(config);
    return AutoCommit.in(config, consumer, application)
        .filter(auto -> relevant)
        .flatMap(AutoCommit::setting)
        .map(setting ->
            Problem.at(
                    setting.site(),
                    "%s is true on a consumer without group.id.".formatted(setting.spelling()))
                .withWhy("The KafkaConsumer constructor throws InvalidConfigurationException.")
                .withFix(setGroup(consumer).text())
                .withRelated(consumer.creation(), "the consumer"));
  }

  private static Optional<Problem> blank(
      Consumer consumer, ClientConfig config, KafkaApplication application) {
    boolean shown = application.versions().shownAt(consumer.creation()).isPresent();
    boolean rejected =
        application.versions().at(consumer.creation()).isMinorOrLater(FIRST_TO_REJECT_BLANK);
    return SettingResolver.possible(config, Keys.GROUP_ID)
        .filter(setting -> rejected && !setting.conditional())
        .filter(setting -> setting.value().text().filter(String::isBlank).isPresent())
        .map(setting -> blank(setting, consumer))
        .map(problem -> shown ? problem : problem.withSeverity(Severity.WARNING));
  }

  private static Problem blank(Setting setting, Consumer consumer) {
    return Problem.at(setting.site(), "%s is blank.".formatted(setting.spelling()))
        .withWhy("Since Kafka 4.0, the KafkaConsumer constructor rejects a blank group id.")
        .withFix("Set %s to the name of the consumer group.".formatted(setting.spelling()))
        .withRelated(consumer.creation(), "the consumer");
  }

  private static SettingFix setGroup(Consumer consumer) {
    return SettingFix.set(consumer, consumer.configs().get(0), Keys.GROUP_ID, "<group name>");
  }
}

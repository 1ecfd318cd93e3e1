package dev.eoslint.rules.streams;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.setting.ExactlyOnce;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.SettingFix;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A rule that reports the values of {@code processing.guarantee} that Kafka Streams 4.0 removed.
 *
 * <p>Source: KIP-732; the validator of {@code StreamsConfig.PROCESSING_GUARANTEE_CONFIG}.
 */
@RuleInfo(
    name = "streams-guarantee-value-removed",
    title = "Removed processing.guarantee value",
    since = "0.1.0",
    severity = Severity.ERROR,
    warningIf =
        "Kafka Streams is 3.x or of an unknown version, the value is only a placeholder's default, or no application takes the branch that sets it",
    infoIf = "the first two reasons for a warning hold",
    evidence = EvidenceClass.RISK,
    confidence = Confidence.HIGH,
    fixable = true,
    tags = {"streams", "versions"})
@Needs
public final class StreamsGuaranteeValueRemoved implements Rule {

  private static final KafkaVersion DEPRECATED_IN = KafkaVersion.of(3, 0);
  private static final KafkaVersion REMOVED_IN = KafkaVersion.of(4, 0);

  @Override
  public List<Problem> judge(KafkaApplication application) {
    List<Written> ofApplications =
        application.streams().applications().stream()
            .flatMap(streams ->
                streams.configs().stream()
                    .flatMap(config -> config.lastSetting(Keys.PROCESSING_GUARANTEE).stream())
                    .map(setting -> Written.of(setting, application)))
            .toList();
    Stream<Written> others =
        application.streams().guarantees().stream()
            .map(setting -> Written.of(setting, application))
            .filter(each -> ofApplications.stream().noneMatch(each::isSameAs));
    return Stream.concat(ofApplications.stream(), others)
        .distinct()
        .filter(written -> !written.isOnlyValue())
        .flatMap(written -> problem(written, isUnused(written, ofApplications)).stream())
        .toList();
  }

  /** A helper can set a value that none of the applications which call it asks for. */
  private static boolean isUnused(Written written, List<Written> ofApplications) {
    return ofApplications.stream().noneMatch(written::isSameAs)
        && ofApplications.stream()
            .anyMatch(each -> each.setting().site().equals(written.setting().site()));
  }

  /**
   * A setting of the guarantee.
   *
   * @param version the version of Kafka Streams that reads it, if the build shows one
   */
  private record Written(Setting setting, Optional<KafkaVersion> version) {

    static Written of(Setting setting, KafkaApplication application) {
      return new Written(setting, application.versions().shownAt(setting.site()));
    }

    boolean isSameAs(Written other) {
      return setting.site().equals(other.setting.site())
          && setting.value().sameMeaning(other.setting.value());
    }

    /** Before the values were deprecated there was no other one. */
    boolean isOnlyValue() {
      return version.filter(known -> !known.isMinorOrLater(DEPRECATED_IN)).isPresent();
    }

    boolean isRejected() {
      return version.filter(known -> known.isMinorOrLater(REMOVED_IN)).isPresent();
    }
  }

  private static Optional<Problem> problem(Written written, boolean unused) {
    Setting setting = written.setting();
    return removedIn(setting.value())
        .map(use ->
            Problem.at(
                    setting.site(),
                    "%s %s, a value removed in Kafka 4.0."
                        .formatted(setting.spelling(), use.phrase()))
                .withWhy(why(written))
                .withFix(
                    SettingFix.change(setting, "exactly_once_v2")
                        .text(" (needs Kafka Streams 3.0 and brokers 2.5 or later)."))
                .withIntent(intent(written))
                .withSeverity(severity(use, written, unused)));
  }

  /** Of several alternatives, only the removed one is to change. */
  private static Setting removedPart(Setting setting) {
    List<Value> alternatives =
        setting.value() instanceof Value.OneOf oneOf ? oneOf.alternatives() : List.of();
    return alternatives.stream()
        .filter(each -> removed(each).isPresent())
        .findFirst()
        .map(part ->
            new Setting(
                setting.key(),
                part.seenAt(setting.site()),
                setting.site(),
                setting.spelling(),
                true))
        .orElse(setting);
  }

  private static FixIntent intent(Written written) {
    FixIntent intent =
        FixIntent.of(
            "Set processing.guarantee to exactly_once_v2",
            new Change.SetValue(removedPart(written.setting()), "exactly_once_v2"));
    return written.version().isPresent()
        ? intent
        : intent.withRisk("It needs Kafka Streams 3.0 or later, and the build shows no version.");
  }

  /**
   * How a removed value gets into a setting.
   *
   * @param phrase what the setting does, for messages
   * @param certain whether it is written as such, and no default of the environment
   */
  private record Use(String phrase, boolean certain) {}

  private static Optional<Use> removedIn(Value value) {
    Optional<String> written = removed(value).map("is %s"::formatted);
    if (written.isPresent()) {
      return written.map(phrase -> new Use(phrase, true));
    } else if (value instanceof Value.OneOf oneOf) {
      return oneOf.alternatives().stream()
          .flatMap(each -> removed(each).stream())
          .findFirst()
          .map(text -> new Use("can be %s".formatted(text), true));
    } else if (value instanceof Value.External external) {
      return external
          .defaultValue()
          .flatMap(StreamsGuaranteeValueRemoved::removed)
          .map(text -> new Use("is %s unless %s is set".formatted(text, external.name()), false));
    }
    return Optional.empty();
  }

  private static Optional<String> removed(Value value) {
    return value.text().map(String::strip).filter(ExactlyOnce::isRemoved);
  }

  private static Severity severity(Use use, Written written, boolean unused) {
    if (use.certain()) {
      return written.isRejected() && !unused ? Severity.ERROR : Severity.WARNING;
    }
    return written.isRejected() ? Severity.WARNING : Severity.INFO;
  }

  private static String why(Written written) {
    return "It is deprecated since Kafka Streams 3.0, and 4.0 fails at startup with"
        + " ConfigException."
        + written.version().map(" This project uses %s."::formatted).orElse("");
  }
}

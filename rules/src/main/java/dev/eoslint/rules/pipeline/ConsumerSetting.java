package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.Candidate;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import dev.eoslint.analyzer.model.Certainty;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A known value of a consumer's key, with the words and the fix for a finding on it.
 *
 * @param owner the consumer whose settings decide the key; not the one that reads the records if
 *     that is only assumed to get them
 * @param assumptions the clauses that say what is assumed; none if the value is certain
 */
record ConsumerSetting(Consumer owner, Candidate candidate, List<String> assumptions) {

  /** Returns the value of {@code key} in each profile that shows one. */
  static List<ConsumerSetting> of(Consumer reader, String key, KafkaApplication application) {
    boolean isAssumedPipeline =
        application.consuming().assumedPipelines().stream()
            .anyMatch(pipeline ->
                pipeline.consumer().creation().equals(reader.creation())
                    && pipeline.consumer().module().equals(reader.module()));
    return new SettingResolver(application)
        .candidates(reader, key).stream()
            .filter(each -> each.value().isPresent() && !each.has(Doubt.DEPLOYED_PROFILE))
            .map(each ->
                new ConsumerSetting(
                    each.source().orElse(reader), each, assumptionsOf(each, isAssumedPipeline)))
            .toList();
  }

  private static List<String> assumptionsOf(Candidate candidate, boolean isAssumedPipeline) {
    List<String> clauses = new ArrayList<>();
    if (candidate.has(Doubt.SEARCHED_SETTINGS)) {
      clauses.add(
          "the repository has all settings of the consumer: none gives the key another value");
    } else if (candidate.has(Doubt.PAIRED_SETTINGS)) {
      clauses.add("the consumer gets these settings, as no others fit it better");
    }
    if (isAssumedPipeline) {
      clauses.add("this consumer feeds the transactional producer");
    }
    if (candidate.has(Doubt.DEVELOPMENT_PROFILE)) {
      clauses.add("production does not activate a profile for development or tests");
    }
    if (candidate.has(Doubt.UNREAD_SOURCE) && candidate.source().isEmpty()) {
      clauses.add(candidate.config().unreadSource().orElseThrow() + " does not set it");
    } else if (candidate.has(Doubt.VARIABLE_DEFAULT)) {
      clauses.add(candidate.variable().orElseThrow() + " is not set");
    } else if (candidate.has(Doubt.EXAMPLE)) {
      clauses.add("production sets the same value");
    } else if (candidate.has(Doubt.OVERRIDABLE)) {
      clauses.add("settings that are added later do not replace it");
    }
    return List.copyOf(clauses);
  }

  ClientConfig config() {
    return candidate.config();
  }

  /** Returns where the key is set; empty if a default applies. */
  Optional<Setting> setting() {
    return candidate.setting();
  }

  String value() {
    return candidate.value().orElseThrow();
  }

  boolean searched() {
    return candidate.certainty() == Certainty.SEARCHED;
  }

  /** Returns the fix that gives {@code key} another value. */
  FixIntent intent(String key, String wanted) {
    FixIntent intent = FixIntent.set(owner, config(), key, wanted);
    if (searched()) {
      return intent.withRisk("Other consumers may get the same settings.");
    }
    boolean isUnderOwnPrefix =
        config().naming().isPresent()
            && owner.framework() == Framework.KAFKA_CLIENTS
            && !owner.creation().isInCode();
    return setting().isEmpty() && isUnderOwnPrefix
        ? intent.withRisk("The code that reads this file must pass the new key to the consumer.")
        : intent;
  }

  /** Returns whether the value is that of a Compose file, and no default. */
  boolean isExample() {
    return candidate.has(Doubt.EXAMPLE);
  }

  /** Returns {@code problem} with the class of this evidence, if it has one. */
  Problem classify(Problem problem) {
    return searched() ? problem.withEvidence(EvidenceClass.KEY_SEARCH) : problem;
  }

  boolean isCertain() {
    return assumptions.isEmpty();
  }

  /** Returns the sentence that a finding adds to its reason; empty if the value is certain. */
  String assumption() {
    return isCertain() ? "" : " This assumes that " + String.join(", and that ", assumptions) + ".";
  }

  /**
   * Returns {@code intent} as one for the loop or listener of {@code pipeline}, if its consumer is
   * seen to have the setting.
   */
  FixIntent forReader(FixIntent intent, Pipeline pipeline) {
    return owner.creation().equals(pipeline.consumer().creation())
        ? intent.forEntry(pipeline.entry())
        : intent;
  }
}

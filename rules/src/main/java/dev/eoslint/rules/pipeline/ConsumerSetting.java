package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.AssumedSettings;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.Stated;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The value that one key has for a consumer in one profile, for certain or under an assumption.
 *
 * @param owner the consumer whose settings decide the key; not the one that reads the records if
 *     that is only assumed to get them
 * @param setting where the key is set; empty if a default applies
 * @param assumptions the clauses that say what is assumed; none if the value is certain
 * @param searched whether only a search of the application for the key shows the value
 */
record ConsumerSetting(
    Consumer owner,
    ClientConfig config,
    Optional<Setting> setting,
    String value,
    List<String> assumptions,
    boolean searched) {

  /** Returns the value of {@code key} in each profile that shows one. */
  static List<ConsumerSetting> of(Consumer reader, String key, KafkaApplication application) {
    List<Consumer> sources =
        AssumedSettings.agreeingOn(key, reader, application).stream()
            .filter(
                each ->
                    AssumedSettings.areSearched(key, reader, application)
                        || decides(each, reader, key))
            .toList();
    return sources.isEmpty()
        ? of(reader, Optional.empty(), key, application)
        : sources.stream()
            .flatMap(source -> of(reader, Optional.of(source), key, application).stream())
            .toList();
  }

  private static List<ConsumerSetting> of(
      Consumer reader, Optional<Consumer> source, String key, KafkaApplication application) {
    Consumer owner = source.orElse(reader);
    boolean searched = source.isPresent() && AssumedSettings.areSearched(key, reader, application);
    boolean isAssumedPipeline =
        application.consuming().assumedPipelines().stream()
            .anyMatch(pipeline -> pipeline.consumer().creation().equals(reader.creation()));
    List<ConsumerSetting> found = new ArrayList<>();
    for (ClientConfig config : owner.configs()) {
      if (isLeftToDeployedProfile(owner, config, key)) {
        continue;
      }
      List<String> assumptions = new ArrayList<>();
      source.ifPresent(
          any ->
              assumptions.add(
                  searched
                      ? "the repository has all settings of the consumer: none gives the key another value"
                      : "the consumer gets these settings, as no others fit it better"));
      if (isAssumedPipeline) {
        assumptions.add("this consumer feeds the transactional producer");
      }
      if (owner.leavesToProfiles(config, key)) {
        assumptions.add("production does not activate a profile for development or tests");
      }
      Optional<Setting> setting = config.lastSetting(key);
      if (setting.isEmpty() && source.isEmpty()) {
        config.unreadSource().map("%s does not set it"::formatted).ifPresent(assumptions::add);
      }
      setting.flatMap(ConsumerSetting::assumedOf).ifPresent(assumptions::add);
      Optional<String> value =
          setting.isPresent() ? valueOf(setting.get()) : byDefault(owner, config, key, application);
      value.ifPresent(
          text ->
              found.add(
                  new ConsumerSetting(
                      owner, config, setting, text, List.copyOf(assumptions), searched)));
    }
    return found;
  }

  /**
   * What code sets after loading the outside settings wins, and what it sets before is a fallback.
   */
  private static boolean decides(Consumer source, Consumer reader, String key) {
    ClientConfig own = reader.configs().get(0);
    boolean setOutside = source.configs().get(0).mentions(key);
    return own.lastSetting(key)
        .map(setting -> setting.overridable() && setOutside)
        // A framework has its own default for auto-commit.
        .orElse(
            setOutside
                || !(key.equals(Keys.AUTO_COMMIT)
                    && reader.framework() != Framework.KAFKA_CLIENTS));
  }

  /**
   * A base need not run without the profile that overrides it, unless that one is only for local
   * use.
   */
  private static boolean isLeftToDeployedProfile(
      Consumer consumer, ClientConfig config, String key) {
    return consumer.leavesToProfiles(config, key)
        && consumer.configs().stream()
            .filter(other -> !other.lastSetting(key).equals(config.lastSetting(key)))
            .anyMatch(other -> !Environments.isLocal(consumer, other, key));
  }

  private static Optional<String> valueOf(Setting setting) {
    return Stated.of(setting).map(Stated::text).or(() -> exampleOf(setting));
  }

  private static Optional<String> exampleOf(Setting setting) {
    return !setting.conditional() && setting.value() instanceof Value.External variable
        ? variable.example()
        : Optional.empty();
  }

  private static Optional<String> assumedOf(Setting setting) {
    return Stated.of(setting)
        .flatMap(Stated::variable)
        .map("%s is not set"::formatted)
        .or(() -> exampleOf(setting).map(any -> "production sets the same value"))
        .or(
            () ->
                Optional.of("settings that are added later do not replace it")
                    .filter(any -> setting.overridable()));
  }

  private static Optional<String> byDefault(
      Consumer consumer, ClientConfig config, String key, KafkaApplication application) {
    if (!config.complete() && config.unreadSource().isEmpty()) {
      return Optional.empty();
    }
    return config.frameworkDefaults().stream()
        .filter(own -> own.key().equals(key))
        .map(FrameworkDefault::value)
        .findFirst()
        .or(
            () ->
                application
                    .keys()
                    .defaultOf(config.role(), key, application.versions().at(consumer.creation())));
  }

  /** Returns the fix that gives {@code key} another value. */
  FixIntent intent(String key, String wanted) {
    FixIntent intent = FixIntent.set(owner, config, key, wanted);
    if (searched) {
      return intent.withRisk("Other consumers may get the same settings.");
    }
    boolean isUnderOwnPrefix =
        config.naming().isPresent()
            && owner.framework() == Framework.KAFKA_CLIENTS
            && !owner.creation().isInCode();
    return setting.isEmpty() && isUnderOwnPrefix
        ? intent.withRisk("The code that reads this file must pass the new key to the consumer.")
        : intent;
  }

  /** Returns whether the value is that of a Compose file, and no default. */
  boolean isExample() {
    return setting.flatMap(ConsumerSetting::exampleOf).isPresent();
  }

  /** Returns {@code problem} with the class of this evidence, if it has one. */
  Problem classify(Problem problem) {
    return searched ? problem.withEvidence(EvidenceClass.KEY_SEARCH) : problem;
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

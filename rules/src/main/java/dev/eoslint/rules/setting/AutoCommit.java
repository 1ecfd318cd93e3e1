package dev.eoslint.rules.setting;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.ConsumerLoop;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Pipeline;
import dev.eoslint.analyzer.model.PlainConsuming;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.SettingResolver;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.Optional;

/**
 * Auto-commit of a consumer that is on.
 *
 * <p>Source: {@code ConsumerConfig.maybeOverrideEnableAutoCommit}: without a group id the default
 * of {@code enable.auto.commit} is {@code false}.
 *
 * @param consumer the consumer
 * @param config the configuration in which it is on
 * @param setting the setting that turns it on; empty when that is the default
 */
public record AutoCommit(Consumer consumer, ClientConfig config, Optional<Setting> setting) {

  /** Returns how auto-commit is turned on in a configuration; empty if that is not shown. */
  public static Optional<AutoCommit> in(
      ClientConfig config, Consumer consumer, KafkaApplication application) {
    Effective effective = application.effective(consumer, config, Keys.AUTO_COMMIT);
    if (effective instanceof Effective.SetHere set && says(set.setting(), "true")) {
      return Optional.of(new AutoCommit(consumer, config, Optional.of(set.setting())));
    } else if (effective instanceof Effective.DefaultApplies byDefault
        && byDefault.value().equals("true")
        && SettingResolver.certain(config, Keys.GROUP_ID).isPresent()) {
      return Optional.of(new AutoCommit(consumer, config, Optional.empty()));
    }
    return Optional.empty();
  }

  /** Returns how auto-commit is turned on in some configuration; empty if that is not shown. */
  public static Optional<AutoCommit> of(Consumer consumer, KafkaApplication application) {
    return consumer.configs().stream()
        .flatMap(config -> in(config, consumer, application).stream())
        .findFirst();
  }

  /** Returns whether auto-commit of a consumer is off for certain. */
  public static boolean isOff(Consumer consumer, KafkaApplication application) {
    return consumer.configs().stream()
        .filter(config -> !consumer.leavesToProfiles(config, Keys.AUTO_COMMIT))
        .allMatch(config ->
            application.effective(consumer, config, Keys.AUTO_COMMIT)
                    instanceof Effective.SetHere set
                && says(set.setting(), "false"));
  }

  /**
   * Returns whether a container, a checkpoint or a transaction is seen to commit the offsets of a
   * pipeline.
   */
  public static boolean isCommittedOtherwise(Pipeline pipeline) {
    return pipeline.unmanaged().isPresent()
        || (pipeline.consumer().framework().takesCheckpoints()
            && pipeline.transaction().isPresent())
        || pipeline
            .transaction()
            .filter(transaction ->
                transaction.kind() == TransactionScope.Kind.LISTENER_CONTAINER
                    || !transaction.offsetCommits().isEmpty())
            .isPresent();
  }

  /** Returns whether anything but auto-commit is seen to commit the offsets of a consumer. */
  public static boolean isCommittedOtherwise(Client consumer, KafkaApplication application) {
    Site creation = consumer.creation();
    if (modeWithoutCommit(consumer, application).isPresent()) {
      return false;
    }
    return consumer.configs().stream()
            .flatMap(config -> config.frameworkDefaults().stream())
            .anyMatch(own -> own.key().equals(Keys.AUTO_COMMIT) && own.value().equals("false"))
        || application.pipelines().stream()
            .anyMatch(pipeline ->
                pipeline.consumer().creation().equals(creation) && isCommittedOtherwise(pipeline))
        || application.plainConsuming().commits().stream()
            .flatMap(commit -> commit.consumer().stream())
            .anyMatch(own -> own.creation().equals(creation));
  }

  /** Returns the condition under which a loop of the consumer leaves its commits to auto-commit. */
  public static Optional<Site> modeWithoutCommit(Client consumer, KafkaApplication application) {
    return application.plainConsuming().loops().stream()
        .filter(loop -> loop.modeWithoutCommit().isPresent())
        .filter(loop -> loop.consumer().creation().equals(consumer.creation()))
        .flatMap(loop -> loop.modeWithoutCommit().stream())
        .findFirst();
  }

  /** Returns a poll loop without commits whose consumer has the same creation and settings. */
  public Optional<Site> loopWithoutCommit(KafkaApplication application) {
    PlainConsuming consuming = application.plainConsuming();
    return consuming.loops().stream()
        .filter(loop -> !loop.transactional() && !loop.keepsPositions())
        .filter(loop -> loop.consumer().creation().equals(consumer.creation()))
        .filter(loop -> loop.consumer().configs().contains(config))
        .map(ConsumerLoop::poll)
        .filter(poll ->
            consuming.commits().stream().noneMatch(it -> it.poll().equals(Optional.of(poll))))
        .findFirst();
  }

  /** Returns whether a framework turns it on, and so relies on it. */
  public boolean isByFramework() {
    return setting.isEmpty()
        && config.frameworkDefaults().stream().anyMatch(own -> own.key().equals(Keys.AUTO_COMMIT));
  }

  private static boolean says(Setting setting, String expected) {
    return setting.value().text().filter(text -> text.equalsIgnoreCase(expected)).isPresent();
  }

  /** Returns the place to report: the setting, or where one belongs. */
  public Site site() {
    return setting.map(Setting::site).orElseGet(() -> config.siteOfMissing(consumer.creation()));
  }

  /** Returns a clause for messages. */
  public String phrase() {
    return setting
            .map(set ->
                Stated.nameOf(set)
                    + (Stated.of(set).flatMap(Stated::variable).isEmpty()
                        ? " is true"
                        : " defaults to true"))
            .orElse("enable.auto.commit defaults to true")
        + Profiles.inProfile(consumer, config, Keys.AUTO_COMMIT);
  }

  /** Returns the fix that turns auto-commit off. */
  public SettingFix disable() {
    return SettingFix.set(consumer, config, Keys.AUTO_COMMIT, false);
  }

  /** Returns the framework's own way to turn its default off, where {@link #disable} is none. */
  public Optional<String> remedy() {
    return config.frameworkDefaults().stream()
        .filter(each -> setting.isEmpty() && each.key().equals(Keys.AUTO_COMMIT))
        .flatMap(each -> each.remedy().stream())
        .findFirst();
  }
}

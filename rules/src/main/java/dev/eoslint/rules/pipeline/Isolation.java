package dev.eoslint.rules.pipeline;

import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.FixIntent;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.rules.setting.Keys;
import dev.eoslint.rules.setting.Profiles;
import dev.eoslint.rules.setting.SettingFix;
import dev.eoslint.rules.setting.Stated;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A consumer that reads records of open and aborted transactions.
 *
 * @param site the place to report
 * @param consumer the consumer that reads them
 * @param level its isolation level
 * @param unread where the application asks for committed records without any effect
 */
record Isolation(
    Site site, Consumer consumer, ConsumerSetting level, Optional<IgnoredSetting> unread) {

  private static final String READ_UNCOMMITTED = "read_uncommitted";

  /** Returns how {@code consumer} reads uncommitted records, for each profile in which it does. */
  static Stream<Isolation> uncommitted(Consumer consumer, KafkaApplication application) {
    return ConsumerSetting.of(consumer, Keys.ISOLATION_LEVEL, application).stream()
        .filter(level -> isUncommitted(Optional.of(level.value())))
        .map(level ->
            level
                .setting()
                .map(set -> new Isolation(set.site(), consumer, level, Optional.empty()))
                .orElseGet(() -> byDefault(consumer, level)));
  }

  /**
   * Returns whether the application asks for uncommitted records, and does not merely leave it
   * open.
   */
  boolean explicit() {
    return level.setting().flatMap(Stated::of).filter(Stated::isFixed).isPresent();
  }

  /** Spring reads relaxed spellings; Kafka itself only knows the lower-case one. */
  private static boolean isUncommitted(Optional<String> value) {
    return value
        .map(text -> text.toLowerCase(Locale.ROOT).replace('-', '_'))
        .filter(READ_UNCOMMITTED::equals)
        .isPresent();
  }

  private static Isolation byDefault(Consumer consumer, ConsumerSetting level) {
    ClientConfig config = level.config();
    Optional<IgnoredSetting> ignored = config.ignoredSetting(Keys.ISOLATION_LEVEL);
    Site site =
        ignored
            .filter(IgnoredSetting::misplaced)
            .map(misplaced -> misplaced.setting().site())
            .orElseGet(() -> config.siteOfMissing(level.owner().creation()));
    return new Isolation(
        site, consumer, level, ignored.filter(each -> asksForCommitted(each.setting())));
  }

  private static boolean asksForCommitted(Setting setting) {
    return setting.value().text().isPresent() && !isUncommitted(setting.value().text());
  }

  /**
   * Returns the problem of this consumer.
   *
   * @param reader the subject of the message
   * @param consequence the harm; a user who already asked for read_committed is told instead why
   *     that has no effect
   */
  Problem problem(String reader, String consequence) {

    String verb = explicit() || level.isExample() || unread.isPresent() ? "is" : "defaults to";
    Problem problem =
        Problem.at(
                site,
                "%s reads aborted records: isolation.level %s read_uncommitted%s."
                    .formatted(reader, verb, inProfile()))
            .withWhy(unread.map(IgnoredSetting::reason).orElse(consequence) + level.assumption())
            .withFix(
                SettingFix.set(
                        level.owner(), level.config(), Keys.ISOLATION_LEVEL, "read_committed")
                    .text());
    return level
        .classify(
            unread
                .map(ignored ->
                    problem.withRelated(ignored.setting().site(), "does not reach the consumer"))
                .or(() -> variable().map(origin -> problem.withRelated(origin, "sets the value")))
                .orElse(problem))
        .withRelated(consumer.creation(), "the consumer");
  }

  private String inProfile() {
    return Profiles.inProfile(level.owner(), level.config(), Keys.ISOLATION_LEVEL);
  }

  /** Returns where another file, such as a .env file, sets the variable of a placeholder. */
  private Optional<Site> variable() {
    return level
        .setting()
        .flatMap(setting -> setting.value().innermostOrigin())
        .filter(origin -> !origin.isInCode() && !origin.file().equals(site.file()));
  }

  /**
   * Returns the problem of a consumer whose topic is not known to be transactional, and how to
   * settle that.
   */
  Problem possibleProblem(String reader, String reason) {
    return Problem.at(
            site,
            "%s may read aborted records: isolation.level %s read_uncommitted%s."
                .formatted(reader, explicit() ? "is" : "defaults to", inProfile()))
        .withWhy(reason)
        .withFix(
            SettingFix.set(level.owner(), level.config(), Keys.ISOLATION_LEVEL, "read_committed")
                .text(
                    ". If its topics are written in transactions, list them under transactionalTopics in .eoslint.yml."))
        .withRelated(consumer.creation(), "the consumer");
  }

  /** Returns the automatic fix. */
  FixIntent intent() {
    return level.intent(Keys.ISOLATION_LEVEL, "read_committed");
  }
}

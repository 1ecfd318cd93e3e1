package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.ConfigKeys;
import dev.eoslint.analyzer.model.Candidate.Doubt;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The configuration of one client as far as the sources show it.
 *
 * @param role which client reads it
 * @param settings what the application sets, in the order of writing: a later one wins
 * @param ignored what the user wrote where it has no effect
 * @param frameworkDefaults what a framework sets when the application does not
 * @param complete whether {@code settings} is all that the client gets: only then a key can be
 *     called missing
 * @param profile the framework profile that this configuration holds in; empty for the base
 * @param beginning where the code begins that writes the settings of this client, and where one
 *     that is missing belongs; absent when no such code is seen
 * @param naming how the framework's configuration file names the keys; absent when the application
 *     passes Kafka's own keys to the client
 * @param unreadSource a source of configuration that is not read, if nothing else is unknown: the
 *     visible settings and the defaults then hold unless it overrides them
 * @param unseen what has made it incomplete, if code has
 */
@Api
public record ClientConfig(
    ClientRole role,
    List<Setting> settings,
    List<IgnoredSetting> ignored,
    List<FrameworkDefault> frameworkDefaults,
    @Api boolean complete,
    @Api Optional<String> profile,
    Optional<Site> beginning,
    Optional<KeyNaming> naming,
    Optional<String> unreadSource,
    Optional<UnseenInput> unseen) {

  /** Copies the lists. */
  public ClientConfig {
    settings = List.copyOf(settings);
    ignored = List.copyOf(ignored);
    frameworkDefaults = List.copyOf(frameworkDefaults);
  }

  /** Creates a configuration without an unread source. */
  public ClientConfig(
      ClientRole role,
      List<Setting> settings,
      List<IgnoredSetting> ignored,
      List<FrameworkDefault> frameworkDefaults,
      boolean complete,
      Optional<String> profile,
      Optional<Site> beginning,
      Optional<KeyNaming> naming) {
    this(
        role,
        settings,
        ignored,
        frameworkDefaults,
        complete,
        profile,
        beginning,
        naming,
        Optional.empty(),
        Optional.empty());
  }

  /** Creates a configuration that is written with Kafka's own keys. */
  public ClientConfig(
      ClientRole role,
      List<Setting> settings,
      List<IgnoredSetting> ignored,
      List<FrameworkDefault> frameworkDefaults,
      boolean complete,
      Optional<String> profile,
      Optional<Site> beginning) {
    this(
        role, settings, ignored, frameworkDefaults, complete, profile, beginning, Optional.empty());
  }

  /** Returns this configuration as one that a framework reads from its own file. */
  public ClientConfig withNaming(KeyNaming keys) {
    return knownAs(complete, Optional.of(keys), unreadSource, unseen);
  }

  /** Returns a configuration of which nothing is known. */
  public static ClientConfig unknown(ClientRole role) {
    return new ClientConfig(
        role, List.of(), List.of(), List.of(), false, Optional.empty(), Optional.empty());
  }

  /** Returns this configuration when something unseen may add to it. */
  public ClientConfig asIncomplete() {
    return knownAs(false, naming, Optional.empty(), unseen.map(it -> UnseenInput.at(it.site())));
  }

  /** Returns this configuration with what has made it incomplete. */
  public ClientConfig withUnseen(Optional<UnseenInput> input) {
    return knownAs(complete, naming, unreadSource, input);
  }

  /** Returns this configuration when a source that is not read may override it. */
  public ClientConfig withUnreadSource(String source) {
    return complete ? withOnlyUnread(source) : this;
  }

  /** Returns this configuration when all that is unknown of it comes from {@code source}. */
  public ClientConfig withOnlyUnread(String source) {
    return knownAs(false, naming, Optional.of(source), unseen);
  }

  /** Returns this configuration with {@code overrides} written after its own settings. */
  public ClientConfig withSettings(List<Setting> overrides) {
    return holding(Stream.concat(settings.stream(), overrides.stream()).toList(), ignored);
  }

  /** Returns this configuration with more settings that do not reach the client. */
  public ClientConfig withIgnored(List<IgnoredSetting> more) {
    return holding(settings, Stream.concat(ignored.stream(), more.stream()).distinct().toList());
  }

  /**
   * Returns what holds for {@code key}.
   *
   * @param keys Kafka's own defaults
   * @param versions the versions of the Kafka clients
   * @param creation where the client is made
   */
  public Effective effective(String key, ConfigKeys keys, KafkaVersions versions, Site creation) {
    Candidate found =
        SettingResolver.resolve(
            this, key, creation, () -> keys.defaultOf(role, key, versions.at(creation)));
    if (found.has(Doubt.CONDITION, Doubt.OVERRIDABLE, Doubt.UNREAD_SOURCE, Doubt.UNSEEN_SETTINGS)) {
      return new Effective.CannotBeKnown();
    } else if (found.setting().isPresent()) {
      return new Effective.SetHere(found.setting().get());
    }
    return found
        .text()
        .<Effective>map(Effective.DefaultApplies::new)
        .orElseGet(Effective.CannotBeKnown::new);
  }

  Optional<FrameworkDefault> frameworkDefault(String key) {
    return frameworkDefaults.stream().filter(each -> each.key().equals(key)).findFirst();
  }

  /** Returns the setting of {@code key} that was written last, conditional or not. */
  public Optional<Setting> lastSetting(String key) {
    return settings.stream().filter(s -> s.key().equals(key)).reduce((first, second) -> second);
  }

  /**
   * Returns the text that {@code key} is set to last, conditional or not; empty if it is not set,
   * or not known.
   */
  @Api
  public Optional<String> text(String key) {
    return lastSetting(key).flatMap(setting -> setting.value().text());
  }

  /**
   * Returns the place to report when a setting is missing: where it belongs, or else where the
   * client is made.
   */
  public Site siteOfMissing(Site creation) {
    return beginning.orElse(creation);
  }

  /** Returns whether {@code key} is set on at least one path. */
  @Api
  public boolean mentions(String key) {
    return lastSetting(key).isPresent();
  }

  /** Returns a setting of {@code key} that has no effect where the user wrote it. */
  public Optional<IgnoredSetting> ignoredSetting(String key) {
    return ignored.stream().filter(entry -> entry.setting().key().equals(key)).findFirst();
  }

  private ClientConfig holding(List<Setting> used, List<IgnoredSetting> lost) {
    return new ClientConfig(
        role,
        used,
        lost,
        frameworkDefaults,
        complete,
        profile,
        beginning,
        naming,
        unreadSource,
        unseen);
  }

  private ClientConfig knownAs(
      boolean whole,
      Optional<KeyNaming> keys,
      Optional<String> source,
      Optional<UnseenInput> input) {
    return new ClientConfig(
        role, settings, ignored, frameworkDefaults, whole, profile, beginning, keys, source, input);
  }
}

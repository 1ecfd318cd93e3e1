package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.model.Candidate.Doubt;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides what a key is for a client in one environment. Findings, verdicts, gaps and the map all
 * ask here, and differ only in the {@linkplain Candidate.Doubt doubts} that they accept.
 *
 * @param application the model of that environment
 */
public record SettingResolver(KafkaApplication application) {

  /** Returns a candidate for each profile that may be active. */
  public List<Candidate> candidates(Client client, String key) {
    List<Consumer> sources =
        client instanceof Consumer reader ? assumedSources(reader, key) : List.of();
    if (sources.isEmpty()) {
      return candidatesOf(client, key, Optional.empty(), Set.of()).toList();
    }
    Doubt origin =
        AssumedSettings.areSearched(key, (Consumer) client, application)
            ? Doubt.SEARCHED_SETTINGS
            : Doubt.PAIRED_SETTINGS;
    return sources.stream()
        .flatMap(source -> candidatesOf(source, key, Optional.of(source), Set.of(origin)))
        .toList();
  }

  /** Returns a candidate of the transactional id for each profile. Kafka has no default for it. */
  public static List<Candidate> idsOf(Client producer) {
    return candidatesOf(
            producer,
            MainSetting.TRANSACTIONAL_ID.key(),
            config -> Optional.empty(),
            Optional.empty(),
            Set.of())
        .toList();
  }

  /** Returns those that set this identity. */
  public static Stream<Candidate> idsOf(Client producer, TransactionalIdentity identity) {
    return idsOf(producer).stream()
        .filter(id -> id.setting().isPresent() && id.site().equals(identity.site()));
  }

  private Stream<Candidate> candidatesOf(
      Client owner, String key, Optional<Consumer> source, Set<Doubt> ofOrigin) {
    return candidatesOf(
        owner,
        key,
        config ->
            application
                .keys()
                .defaultOf(config.role(), key, application.versions().at(owner.creation())),
        source,
        ofOrigin);
  }

  private static Stream<Candidate> candidatesOf(
      Client owner,
      String key,
      Function<ClientConfig, Optional<String>> ofKafka,
      Optional<Consumer> source,
      Set<Doubt> ofOrigin) {
    return owner.configs().stream()
        .map(config -> {
          Candidate alone = resolve(config, key, owner.creation(), () -> ofKafka.apply(config));
          Set<Doubt> doubts = new HashSet<>(alone.doubts());
          doubts.addAll(ofOrigin);
          if (owner.leavesToProfiles(config, key)) {
            doubts.add(
                isLeftToDeployedProfile(owner, config, key)
                    ? Doubt.DEPLOYED_PROFILE
                    : Doubt.DEVELOPMENT_PROFILE);
          }
          return new Candidate(config, alone.setting(), alone.text(), alone.site(), doubts, source);
        });
  }

  /**
   * Returns the candidate of one configuration by itself.
   *
   * @param creation the place to name if the configuration has none
   * @param ofKafka the default that holds unless the framework has one
   */
  public static Candidate resolve(
      ClientConfig config, String key, Site creation, Supplier<Optional<String>> ofKafka) {
    Optional<Setting> last = config.lastSetting(key);
    if (last.isPresent()) {
      Setting setting = last.get();
      return new Candidate(
          config, last, textOf(setting), setting.site(), doubtsOf(setting), Optional.empty());
    }
    Set<Doubt> doubts =
        config.complete()
            ? Set.of()
            : Set.of(
                config.unreadSource().isPresent() ? Doubt.UNREAD_SOURCE : Doubt.UNSEEN_SETTINGS);
    return new Candidate(
        config,
        Optional.empty(),
        config.frameworkDefault(key).map(FrameworkDefault::value).or(ofKafka),
        config.siteOfMissing(creation),
        doubts,
        Optional.empty());
  }

  /** Returns the text of a setting if none of its doubts comes true. */
  public static Optional<String> textOf(Setting setting) {
    return (setting.value() instanceof Value.External variable
            ? variable.textByDefault().or(variable::example)
            : setting.value().text())
        .map(String::strip);
  }

  /** Returns what keeps a setting from giving its key one proven text. */
  public static Set<Doubt> doubtsOf(Setting setting) {
    Set<Doubt> doubts = EnumSet.noneOf(Doubt.class);
    if (setting.overridable()) {
      doubts.add(Doubt.OVERRIDABLE);
    } else if (setting.conditional()) {
      doubts.add(Doubt.CONDITION);
    }
    if (textOf(setting).isEmpty()) {
      doubts.add(Doubt.UNKNOWN_VALUE);
    } else if (setting.value() instanceof Value.External variable) {
      doubts.add(variable.textByDefault().isPresent() ? Doubt.VARIABLE_DEFAULT : Doubt.EXAMPLE);
    }
    return doubts;
  }

  /** Returns the setting that decides a key on all paths, whatever is known of its value. */
  public static Optional<Setting> certain(ClientConfig config, String key) {
    return possible(config, key).filter(setting -> !setting.conditional());
  }

  /**
   * Returns the setting that decides a key on at least one path. The main settings have candidates
   * instead.
   */
  public static Optional<Setting> possible(ClientConfig config, String key) {
    return config.lastSetting(key);
  }

  /** Returns those of all profiles of a client. */
  public static Stream<Setting> possible(Client client, String key) {
    return client.configs().stream().flatMap(config -> possible(config, key).stream());
  }

  /**
   * A base need not run without the profile that overrides it, unless that one is only for local
   * use.
   */
  public static boolean isLeftToDeployedProfile(Client client, ClientConfig config, String key) {
    return client.leavesToProfiles(config, key)
        && client.configs().stream()
            .filter(other -> !other.lastSetting(key).equals(config.lastSetting(key)))
            .anyMatch(other -> !Environments.isLocal(client, other, key));
  }

  private List<Consumer> assumedSources(Consumer reader, String key) {
    return AssumedSettings.agreeingOn(key, reader, application).stream()
        .filter(each ->
            AssumedSettings.areSearched(key, reader, application) || decides(each, reader, key))
        .toList();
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
                || !(key.equals(MainSetting.AUTO_COMMIT.key())
                    && reader.framework() != Framework.KAFKA_CLIENTS));
  }
}

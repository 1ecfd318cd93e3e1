package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells what holds in production from what only serves development. */
public final class Environments {

  private static final String ID = "transactional.id";

  private Environments() {}

  /** Returns whether a word of {@code name} says that it is for development. */
  public static boolean isDevelopment(String name) {
    return Guess.DEVELOPMENT_WORD.occursIn(name);
  }

  /**
   * Returns whether a configuration of a client holds only in local use or tests, as far as {@code
   * key} goes.
   */
  public static boolean isLocal(Client client, ClientConfig config, String key) {
    Optional<String> profile = config.profile().filter(Environments::isDevelopment);
    return profile.isPresent()
        && (!Words.of(profile.get()).stream().allMatch(Guess.DEPLOYABLE_PROFILE_WORD::matches)
            || client.configs().stream()
                .anyMatch(
                    other ->
                        other
                            .profile()
                            .map(name -> !isDevelopment(name))
                            .orElseGet(() -> other.mentions(key))));
  }

  /** Returns whether a place is in an example, a test, or a Compose file for local use. */
  public static boolean isLocalFile(Site place) {
    return isExampleOrTest(place) || Guess.LOCAL_COMPOSE_FILE.matches(place.file());
  }

  /** Returns whether a place is in an example or a test. */
  public static boolean isExampleOrTest(Site place) {
    return Guess.TEST_SCRIPT.matches(place.file()) || Guess.EXAMPLE_FOLDER.matches(place.file());
  }

  /** Returns whether a flow is a main method that consumes nothing and is named for testing. */
  public static boolean isLoadGenerator(Flow flow) {
    return flow.origin().kind() == Flow.Kind.PRODUCER
        && Guess.LOAD_GENERATOR.matches(flow.origin().qualifiedName());
  }

  /** Returns whether a module only shows something. Such modules run one at a time. */
  public static boolean isOnlyShown(ApplicationModule module) {
    return Stream.of(module.root().toLowerCase(Locale.ROOT).split("[^a-z]+", -1))
        .anyMatch(Guess.EXAMPLE_MODULE_WORD::matches);
  }

  /**
   * Returns the configurations from which production can take {@code key}: the profiles that are
   * not for development, or the base if none of them sets the key otherwise.
   */
  public static List<ClientConfig> inProduction(Client client, String key) {
    List<ClientConfig> bases =
        client.configs().stream().filter(config -> config.profile().isEmpty()).toList();
    List<ClientConfig> overriding =
        client.configs().stream()
            .filter(config -> config.profile().filter(name -> !isDevelopment(name)).isPresent())
            .filter(
                config ->
                    bases.stream()
                        .noneMatch(base -> base.lastSetting(key).equals(config.lastSetting(key))))
            .toList();
    if (overriding.isEmpty()) {
      return bases.isEmpty() ? client.configs() : bases;
    }
    return client.configs().stream()
        .filter(config -> config.profile().filter(name -> !isDevelopment(name)).isPresent())
        .toList();
  }

  /** Returns whether production can run {@code producer} with this identity. */
  public static boolean holdsInProduction(Producer producer, TransactionalIdentity identity) {
    Predicate<ClientConfig> setsIt =
        config ->
            config
                .lastSetting(ID)
                .filter(setting -> setting.site().equals(identity.site()))
                .isPresent();
    return producer.configs().stream().noneMatch(setsIt)
        || inProduction(producer, ID).stream().anyMatch(setsIt);
  }
}

package dev.eoslint.analyzer.model;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells what holds in production from what only serves development. */
public final class Environments {

  private static final String ID = "transactional.id";

  private Environments() {}

  /** Returns whether a word of {@code name} says that it is for development. */
  public static boolean isDevelopment(String name) {
    return Guess.DEVELOPMENT_WORD.occursIn(name);
  }

  /** Returns whether a name is that of production, unlike {@code pre-prod}. */
  public static boolean isProduction(String name) {
    return Guess.PRODUCTION_WORD.occursIn(name)
        && Collections.disjoint(List.of(name.split("[/._-]+")), List.of("non", "pre"));
  }

  /** Returns whether a word of {@code name} is that of production or of a stage before it. */
  public static boolean isStage(String name) {
    return Guess.STAGE_WORD.occursIn(name) || Guess.PRODUCTION_WORD.occursIn(name);
  }

  /**
   * Returns whether a word of {@code name} is that of a stage for development, such as {@code
   * dev2}.
   */
  public static boolean isDevelopmentStage(String name) {
    return !isProduction(name)
        && Stream.of(name.replaceAll("\\d", "").split("[/._-]+"))
            .anyMatch(
                word -> Guess.DEVELOPMENT_WORD.matches(word) && Guess.STAGE_WORD.matches(word));
  }

  /**
   * Returns whether a file or its folder is named for such a stage, even if it has no alternative.
   */
  public static boolean isDevelopmentFile(String path) {
    List<String> names = List.of(path.split("/"));
    return names.stream()
        .skip(Math.max(0, names.size() - 2))
        .anyMatch(Environments::isDevelopmentStage);
  }

  /**
   * Returns whether nobody deploys a profile, unlike {@code docker} or {@code demo}, which may be
   * all that a project has.
   */
  public static boolean isNeverDeployed(String profile) {
    return isDevelopmentStage(profile)
        || Words.of(profile).stream()
            .anyMatch(word -> isDevelopment(word) && !Guess.DEPLOYABLE_PROFILE_WORD.matches(word));
  }

  /** Returns whether a word names a cluster on a developer's machine. */
  public static boolean isLocalCluster(String word) {
    return Set.of("minikube", "kind", "k3d", "desktop").contains(word);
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
                .anyMatch(other ->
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
            .filter(config ->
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
    List<ClientConfig> withIt =
        SettingResolver.idsOf(producer, identity).map(Candidate::config).toList();
    return withIt.isEmpty() || !Collections.disjoint(withIt, inProduction(producer, ID));
  }
}

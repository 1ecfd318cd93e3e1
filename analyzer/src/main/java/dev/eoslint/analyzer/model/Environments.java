package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells what holds in production from what only serves development. */
public final class Environments {

  private static final Set<String> DEVELOPMENT =
      Set.of(
          "dev",
          "devel",
          "develop",
          "development",
          "local",
          "localhost",
          "test",
          "tests",
          "testing",
          "it",
          "ci",
          "e2e",
          "demo",
          "docker",
          "compose",
          "sandbox",
          "embedded",
          "example",
          "examples",
          "sample");

  private static final Set<String> SHOWN =
      Set.of(
          "example",
          "examples",
          "sample",
          "samples",
          "demo",
          "demos",
          "doc",
          "docs",
          "tutorial",
          "tutorials",
          "exercise",
          "exercises",
          "solution",
          "solutions",
          "lab",
          "labs",
          "lesson",
          "step",
          "chapter",
          "course",
          "workshop",
          "playground",
          "quickstart",
          "benchmark",
          "benchmarks",
          "test",
          "tests");

  /** Profiles that a project may well deploy, if it has no other. */
  private static final Set<String> PERHAPS_DEPLOYED =
      Set.of("dev", "devel", "develop", "development", "docker", "demo", "sandbox");

  private static final Pattern COMPOSE_FILE =
      Pattern.compile("(?i)(?:^|/)(?![^/]*(?:prod|stack))[^/]*compose[^/]*\\.ya?ml$");

  private static final Pattern TEST_SCRIPT =
      Pattern.compile("(?i)(?:^|[/._-])(?:tests?|e2e)(?:[._-][^/]*)?\\.(?:ba)?sh$");

  /** A folder of examples or tests above the sources. The folders of a Java package say nothing. */
  private static final Pattern IN_EXAMPLES =
      Pattern.compile(
          "^(?:(?!src/|%1$s)[^/]+/)*+%1$s"
              .formatted(
                  "(?:examples|samples|docs?|(?:[^/]+-)?(?:tests?|e2e|test-?(?:kit|utils?|support)))/"));

  /** The last package or the class of a main method that is run by hand to try a system out. */
  private static final Pattern TRIAL =
      Pattern.compile(
          "(?:^|\\.)(?:(?:test\\w*|perf|benchmarks?|load(?:gen|test)\\w*)\\.\\w+"
              + "|\\w*(?:Test|Tester|Benchmark|Simulator|(?:Load|Data)Generator))\\.main$");

  private static final String ID = "transactional.id";

  private Environments() {}

  /** Returns whether a word of {@code name} says that it is for development. */
  public static boolean isDevelopment(String name) {
    return Words.of(name).stream().anyMatch(DEVELOPMENT::contains);
  }

  /**
   * Returns whether a configuration of a client holds only in local use or tests, as far as {@code
   * key} goes.
   */
  public static boolean isLocal(Client client, ClientConfig config, String key) {
    Optional<String> profile = config.profile().filter(Environments::isDevelopment);
    return profile.isPresent()
        && (!PERHAPS_DEPLOYED.containsAll(Words.of(profile.get()))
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
    return isExampleOrTest(place) || COMPOSE_FILE.matcher(place.file()).find();
  }

  /** Returns whether a place is in an example or a test. */
  public static boolean isExampleOrTest(Site place) {
    return Stream.of(TEST_SCRIPT, IN_EXAMPLES)
        .anyMatch(files -> files.matcher(place.file()).find());
  }

  /** Returns whether a flow is a main method that consumes nothing and is named for testing. */
  public static boolean isLoadGenerator(Flow flow) {
    return flow.origin().kind() == Flow.Kind.PRODUCER
        && TRIAL.matcher(flow.origin().qualifiedName()).find();
  }

  /** Returns whether a module only shows something. Such modules run one at a time. */
  public static boolean isOnlyShown(ApplicationModule module) {
    return Stream.of(module.root().toLowerCase(Locale.ROOT).split("[^a-z]+", -1))
        .anyMatch(SHOWN::contains);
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

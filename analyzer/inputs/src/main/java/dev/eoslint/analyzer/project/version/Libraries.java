package dev.eoslint.analyzer.project.version;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The external dependencies of a project's main code.
 *
 * @param artifacts the dependencies, as {@code group:artifact}
 * @param versions the versions that the build states for them and for {@link
 *     ManagedVersions#sources()}
 * @param complete whether no unseen parent, profile or plugin can declare further dependencies
 * @param hidesParent whether Maven takes versions from a parent that no build on this machine would
 *     make readable, such as one with a version range
 */
public record Libraries(
    Set<String> artifacts, Map<String, String> versions, boolean complete, boolean hidesParent) {

  /** Creates libraries to which something unseen may add. */
  public Libraries(Set<String> artifacts, Map<String, String> versions) {
    this(artifacts, versions, /* complete= */ false, /* hidesParent= */ false);
  }

  /**
   * Looks up the versions that matter in a build.
   *
   * @param versionOf gives the declared or managed version of {@code group:artifact}
   * @param expand expands the properties in a string and leaves unknown ones as written
   */
  public static Libraries of(
      Set<String> artifacts,
      Function<String, Optional<String>> versionOf,
      UnaryOperator<String> expand) {
    Set<String> sources = new TreeSet<>(artifacts);
    sources.addAll(ManagedVersions.sources());
    Map<String, String> versions = new HashMap<>();
    for (String source : sources) {
      Optional<String> version =
          source.contains(":")
              ? versionOf.apply(source)
              : Optional.of(expand.apply(source)).filter(value -> !value.equals(source));
      version.ifPresent(value -> versions.put(source, value));
    }
    return new Libraries(Set.copyOf(artifacts), Map.copyOf(versions));
  }

  /** Returns these libraries with what is known of further dependencies. */
  public Libraries withComplete(boolean known) {
    return new Libraries(artifacts, versions, known, hidesParent);
  }

  /** Returns the stated or implied version of {@code group:artifact}. */
  public Optional<KafkaVersion> version(String artifact) {
    return versionText(artifact).flatMap(KafkaVersion::parse);
  }

  Optional<String> versionText(String artifact) {
    return ManagedVersions.versionOf(artifact, versions);
  }

  /** Returns whether a dependency is Kafka or an integration with it. */
  public boolean usesKafka() {
    return artifacts.stream().anyMatch(Libraries::isKafka);
  }

  private static boolean isKafka(String artifact) {
    return artifact.startsWith("org.apache.kafka:")
        || artifact.indexOf("kafka", artifact.indexOf(':')) >= 0;
  }

  /** Returns the version of the Kafka clients or of Kafka Streams, whichever is older. */
  public Optional<KafkaVersion> kafkaVersion() {
    String streams = "org.apache.kafka:kafka-streams";
    return Stream.concat(
            version("org.apache.kafka:kafka-clients").stream(),
            version(streams).filter(version -> artifacts.contains(streams)).stream())
        .min(Comparator.naturalOrder());
  }
}

package dev.eoslint.analyzer.project.version;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A framework or client that a module uses in a release outside its {@link SupportedRange}.
 *
 * @param version the release as the build states or implies it
 * @param older whether it is before the range
 * @param source the artifact or property whose stated version decides it
 * @param stated the version of {@code source}
 */
public record UnsupportedVersion(
    SupportedRange range, String version, boolean older, String source, String stated) {

  /**
   * Returns those of a module, one for each version that its build states.
   *
   * @param nearestFirst the libraries of the module, then of those that it depends on
   * @param kafka the release of Kafka that the run uses for it, which the settings can name
   */
  public static List<UnsupportedVersion> in(
      List<Libraries> nearestFirst, Optional<KafkaVersion> kafka) {
    Map<String, UnsupportedVersion> bySource = new LinkedHashMap<>();
    for (SupportedRange range : SupportedRange.ALL) {
      boolean settled =
          range.artifact().startsWith("org.apache.kafka:kafka-")
              && kafka.filter(range::contains).isPresent();
      nearestFirst.stream()
          .filter(libraries -> libraries.versionText(range.artifact()).isPresent())
          .findFirst()
          .filter(any -> !settled)
          .flatMap(libraries -> of(range, libraries))
          .filter(any -> isUsed(range, nearestFirst))
          .ifPresent(found -> bySource.putIfAbsent(found.source(), found));
    }
    return List.copyOf(bySource.values());
  }

  private static boolean isUsed(SupportedRange range, List<Libraries> all) {
    return all.stream()
        .flatMap(libraries -> libraries.artifacts().stream())
        .anyMatch(range.users().asMatchPredicate());
  }

  private static Optional<UnsupportedVersion> of(SupportedRange range, Libraries libraries) {
    String source = ManagedVersions.sourceOf(range.artifact(), libraries.versions());
    return libraries
        .version(range.artifact())
        .filter(version -> !range.contains(version))
        .map(version ->
            new UnsupportedVersion(
                range,
                libraries.versionText(range.artifact()).orElseThrow().strip(),
                range.startsAfter(version),
                source,
                libraries.versions().getOrDefault(source, "").strip()));
  }

  /** Returns name and release: {@code Spring Boot 2.1.2}. */
  public String release() {
    return range.name() + " " + version;
  }
}

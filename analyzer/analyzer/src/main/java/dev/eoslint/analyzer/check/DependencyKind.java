package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.library.LikelyArtifacts;
import dev.eoslint.analyzer.project.version.Libraries;
import java.util.Map;
import java.util.Set;

/** What the name of a dependency tells a build tool before it resolves anything. */
public enum DependencyKind {
  /** Kafka, or an integration with it. */
  KAFKA,
  /** A framework or library whose code is never read. */
  KNOWN,
  /** Any other, such as a company's starter. Only its jar tells whether it uses Kafka. */
  UNKNOWN;

  /** Returns the kind of the dependency with these Maven coordinates. */
  public static DependencyKind of(String group, String artifact) {
    if (new Libraries(Set.of(group + ":" + artifact), Map.of()).usesKafka()) {
      return KAFKA;
    }
    return LikelyArtifacts.wouldBeRead(group) ? UNKNOWN : KNOWN;
  }
}

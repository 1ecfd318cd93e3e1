package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.project.version.Libraries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The dependencies of a Gradle project's main code, and the sources of their versions. */
final class GradleDependencies {
  private final @Nullable GradleDependencies parent;
  private final Set<String> projects = new LinkedHashSet<>();
  private final List<GradleDependencies> platforms = new ArrayList<>();
  private final Set<String> artifacts = new HashSet<>();
  private final Map<String, String> requested = new HashMap<>();
  private final Map<String, String> forced = new HashMap<>();
  private final Map<String, String> managed = new HashMap<>();
  private final Map<String, String> plugins = new HashMap<>();

  GradleDependencies(@Nullable GradleDependencies parent) {
    this.parent = parent;
  }

  void addProject(String folder) {
    projects.add(folder);
  }

  void addPlatform(GradleDependencies platform) {
    platforms.add(platform);
  }

  /** Adds {@code group:artifact[:version[:classifier]][@extension]}; ignores any other notation. */
  void add(Kind kind, String notation) {
    String[] parts = notation.split("[:@]");
    if (parts.length < 2) {
      return;
    }
    String artifact = parts[0] + ":" + parts[1];
    if (kind == Kind.DEPENDENCY) {
      artifacts.add(artifact);
    }
    if (parts.length > 2 && !parts[2].isEmpty()) {
      versions(parts[2].endsWith("!!") ? Kind.FORCED : kind)
          .merge(artifact, parts[2].replace("!!", ""), GradleDependencies::higher);
    }
  }

  private Map<String, String> versions(Kind kind) {
    return switch (kind) {
      case DEPENDENCY, CONSTRAINT -> requested;
      case FORCED -> forced;
      case MANAGED -> managed;
      case PLUGIN -> plugins;
    };
  }

  /** Gradle resolves a conflict to the highest version, which an unknown one may be. */
  private static String higher(String left, String right) {
    Optional<KafkaVersion> first = KafkaVersion.parse(left);
    Optional<KafkaVersion> second = KafkaVersion.parse(right);
    return first.isEmpty() || (second.isPresent() && first.get().compareTo(second.get()) >= 0)
        ? left
        : right;
  }

  List<String> projects() {
    return List.copyOf(projects);
  }

  Libraries libraries(UnaryOperator<String> expand) {
    return Libraries.of(artifacts, artifact -> version(artifact).map(expand), expand);
  }

  private Optional<String> version(String artifact) {
    return Optional.ofNullable(forced.get(artifact))
        .or(() ->
            Stream.concat(Stream.of(this), platforms.stream())
                .map(each -> each.requested.get(artifact))
                .filter(Objects::nonNull)
                .reduce(GradleDependencies::higher))
        .or(() -> Optional.ofNullable(managed.get(artifact)))
        .or(() -> pluginVersion(artifact));
  }

  private Optional<String> pluginVersion(String artifact) {
    return Optional.ofNullable(plugins.get(artifact))
        .or(() -> Optional.ofNullable(parent).flatMap(outer -> outer.pluginVersion(artifact)));
  }

  /** How a script mentions an artifact. */
  enum Kind {
    DEPENDENCY,
    CONSTRAINT,
    FORCED,
    MANAGED,
    PLUGIN
  }
}

package dev.eoslint.analyzer.project.maven;

import dev.eoslint.analyzer.project.model.BuildFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.maven.model.Dependency;
import org.apache.maven.model.Parent;

/**
 * The versions of Spring Boot and Kafka that a project gets through parents and BOMs in the {@link
 * LocalRepository}.
 *
 * <p>As in Maven, what a POM and its parents manage comes first, then each import in its order. The
 * search ends at Boot's own parent or BOM, which manages all the rest. Its versions are in a table,
 * so a build that names it directly has the same result on every machine.
 */
final class InheritedVersions {
  private static final String BOOT_GROUP = "org.springframework.boot:";
  private static final String BOOT = BOOT_GROUP + "spring-boot-dependencies";

  /** The artifacts, each with the property by which a child of Boot's parent sets its version. */
  private static final Map<String, String> KAFKA =
      Map.of(
          "org.apache.kafka:kafka-clients", "kafka.version",
          "org.apache.kafka:kafka-streams", "kafka.version",
          "org.springframework.kafka:spring-kafka", "spring-kafka.version");

  private static final int MOST_LEVELS = 32;
  private static final int MOST_POMS = 1_000;

  private final LocalRepository repository;
  private final Function<String, Optional<EffectivePom>> inTree;
  private final Map<String, String> versions = new HashMap<>();
  private final Set<Pom> imported = new HashSet<>();
  private int found;

  private InheritedVersions(
      LocalRepository repository, Function<String, Optional<EffectivePom>> inTree) {
    this.repository = repository;
    this.inTree = inTree;
  }

  /**
   * Returns the versions by {@code group:artifact}; none if no POM of the repository takes part.
   *
   * @param inTree finds a BOM of the source tree by its coordinates
   * @throws BuildFileException if a POM cannot be used, or they are past a limit
   */
  static Map<String, String> of(
      EffectivePom project,
      LocalRepository repository,
      Function<String, Optional<EffectivePom>> inTree) {
    InheritedVersions search = new InheritedVersions(repository, inTree);
    EffectivePom whole = search.withParents(project);
    whole
        .dependencies()
        .forEach((artifact, declared) -> {
          if (KAFKA.containsKey(artifact) && declared.getVersion() != null) {
            search.versions.put(artifact, whole.expand(declared.getVersion()));
          }
        });
    search.addManaged(whole, 0);
    // A property that stays undefined must not hide what the build itself tells.
    search.versions.values().removeIf(version -> version.contains("${"));
    return search.found == 0 ? Map.of() : Map.copyOf(search.versions);
  }

  /**
   * Returns whether Boot's parent or BOM was reached, after which no property of the build counts.
   */
  static boolean haveBoot(Map<String, String> versions) {
    return versions.containsKey(BOOT);
  }

  private void addManaged(EffectivePom pom, int depth) {
    for (String artifact : KAFKA.keySet()) {
      pom.managed(artifact, Dependency::getVersion)
          .ifPresent(version -> versions.putIfAbsent(artifact, version));
    }
    pom.externalParent()
        .filter(
            parent -> coordinatesOf(parent).startsWith(BOOT_GROUP) && parent.getVersion() != null)
        .ifPresent(parent -> addBootParent(parent, pom));
    for (Dependency entry :
        pom.lineage().stream().flatMap(each -> each.imports().stream()).toList()) {
      if (!haveBoot(versions) && entry.getVersion() != null) {
        addImport(pom.coordinates(entry), pom.expand(entry.getVersion()), depth + 1);
      }
    }
  }

  private void addBootParent(Parent parent, EffectivePom child) {
    KAFKA.forEach((artifact, property) ->
        child
            .declared(property)
            .map(child::expand)
            .ifPresent(version -> versions.putIfAbsent(artifact, version)));
    versions.put(BOOT, child.expand(parent.getVersion()));
  }

  private void addImport(String coordinates, String version, int depth) {
    if (coordinates.startsWith(BOOT_GROUP)) {
      versions.put(BOOT, version);
      return;
    } else if (depth > MOST_LEVELS) {
      throw new BuildFileException("its BOMs are nested more than " + MOST_LEVELS + " deep");
    }
    inTree
        .apply(coordinates)
        .or(() -> find(coordinates, version).map(bom -> new EffectivePom(List.of(bom))))
        .filter(bom -> imported.add(bom.pom()))
        .ifPresent(bom -> addManaged(withParents(bom), depth));
  }

  private EffectivePom withParents(EffectivePom pom) {
    List<Pom> lineage = new ArrayList<>(pom.lineage());
    for (Optional<Pom> next = parentOf(pom);
        next.isPresent();
        next = parentOf(new EffectivePom(lineage))) {
      if (lineage.contains(next.get()) || lineage.size() > MOST_LEVELS) {
        throw new BuildFileException("its parents form a cycle, or are more than " + MOST_LEVELS);
      }
      lineage.add(next.get());
    }
    return new EffectivePom(List.copyOf(lineage));
  }

  private Optional<Pom> parentOf(EffectivePom pom) {
    return pom.externalParent()
        .filter(
            parent -> !coordinatesOf(parent).startsWith(BOOT_GROUP) && parent.getVersion() != null)
        .flatMap(parent -> find(coordinatesOf(parent), pom.expand(parent.getVersion())));
  }

  private Optional<Pom> find(String coordinates, String version) {
    Optional<Pom> pom = repository.find(coordinates, version);
    if (pom.isPresent() && ++found > MOST_POMS) {
      throw new BuildFileException("it has more than " + MOST_POMS + " parents and BOMs");
    }
    return pom;
  }

  private static String coordinatesOf(Parent parent) {
    return parent.getGroupId() + ":" + parent.getArtifactId();
  }
}

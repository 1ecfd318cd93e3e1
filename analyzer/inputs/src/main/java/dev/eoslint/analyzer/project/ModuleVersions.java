package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.KafkaVersions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The versions of the Kafka clients that the modules of a tree are built with. */
public final class ModuleVersions {

  private final Modules modules;
  private final BuildFiles buildFiles;
  private final Map<String, Optional<KafkaVersion>> builtWith;

  private ModuleVersions(
      Modules modules, BuildFiles buildFiles, Map<String, Optional<KafkaVersion>> builtWith) {
    this.modules = modules;
    this.buildFiles = buildFiles;
    this.builtWith = builtWith;
  }

  /** Reads the versions from build files. */
  public static ModuleVersions read(BuildFiles buildFiles, Modules modules) {
    return new ModuleVersions(modules, buildFiles, KafkaVersionDetection.detect(buildFiles));
  }

  /**
   * Returns the versions.
   *
   * @param wanted a version that the settings name, which holds for all modules
   * @param newest the newest known release
   */
  public KafkaVersions versions(Optional<KafkaVersion> wanted, KafkaVersion newest) {
    Map<ApplicationModule, Optional<KafkaVersion>> versions = new HashMap<>();
    for (ApplicationModule module : modules.all()) {
      List<Optional<KafkaVersion>> used = wanted.isPresent() ? List.of(wanted) : used(module);
      if (!used.isEmpty()) {
        versions.put(module, lowest(used));
      } else if (!buildFiles.projectsIn(module.root()).isEmpty()) {
        versions.put(module, Optional.empty());
      }
    }
    return new KafkaVersions(wanted.orElse(newest), versions);
  }

  private static Optional<KafkaVersion> lowest(List<Optional<KafkaVersion>> used) {
    boolean allKnown = used.stream().allMatch(Optional::isPresent);
    return used.stream()
        .flatMap(Optional::stream)
        .filter(version -> allKnown)
        .min(Comparator.naturalOrder());
  }

  /** What its own build file does not bring in comes with the modules that it is built with. */
  private List<Optional<KafkaVersion>> used(ApplicationModule module) {
    Optional<KafkaVersion> own = builtWith.get(module.root());
    if (own != null) {
      return List.of(own);
    }
    List<Optional<KafkaVersion>> transitive =
        modules.partsOf(module).stream()
            .map(part -> builtWith.get(part.root()))
            .filter(Objects::nonNull)
            .toList();
    // The module's dependency management also applies to transitive dependencies.
    Optional<KafkaVersion> managed = buildFiles.kafkaVersionIn(module.root());
    return managed.isPresent() && !transitive.isEmpty() ? List.of(managed) : transitive;
  }
}

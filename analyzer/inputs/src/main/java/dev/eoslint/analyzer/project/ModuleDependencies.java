package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.KafkaVersions;
import dev.eoslint.analyzer.project.version.Libraries;
import dev.eoslint.analyzer.project.version.UnsupportedVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The libraries of a module and of the modules it depends on, as {@code group:artifact}. Test
 * dependencies are excluded.
 */
public record ModuleDependencies(List<Libraries> nearestFirst) {

  /**
   * Returns the declared, managed or implied version of an artifact, which need not be a
   * dependency.
   */
  public Optional<KafkaVersion> version(String artifact) {
    return nearestFirst.stream()
        .flatMap(libraries -> libraries.version(artifact).stream())
        .findFirst();
  }

  /**
   * Returns whether an artifact is known to be a dependency. If not, it may still be a transitive
   * one.
   */
  public boolean contains(String artifact) {
    return nearestFirst.stream().anyMatch(libraries -> libraries.artifacts().contains(artifact));
  }

  /** Returns whether a parent that {@linkplain Libraries#hidesParent stays unread} has versions. */
  public boolean hidesParent() {
    return nearestFirst.stream().anyMatch(Libraries::hidesParent);
  }

  /** Returns whether the build files show every direct dependency. */
  public boolean complete() {
    return !nearestFirst.isEmpty() && nearestFirst.stream().allMatch(Libraries::complete);
  }

  /** Returns the frameworks that {@code module} uses in a release that no dialect models. */
  public List<UnsupportedVersion> unsupported(ApplicationModule module, KafkaVersions versions) {
    return UnsupportedVersion.in(
        nearestFirst, versions.ofModules().getOrDefault(module, Optional.empty()));
  }

  /** Returns the known dependencies. */
  public Set<String> artifacts() {
    return nearestFirst.stream()
        .flatMap(libraries -> libraries.artifacts().stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}

package dev.eoslint.analyzer.project.model;

import dev.eoslint.analyzer.project.version.Libraries;
import dev.eoslint.analyzer.source.SourceLayout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A Maven or Gradle project after inheritance and interpolation.
 *
 * @param folder path relative to the root of the tree
 * @param names the names of the project, its archive and its images
 * @param aggregator whether it only groups other projects
 * @param projectDependencies the folders of the projects that its main code depends on directly
 * @param roots its source, resource, test and output folders, and those of the modules it lists
 * @param id its group and name, as in {@code com.acme:orders}; empty if the build states no name
 * @param encoding the name of the charset that it declares for its Java sources
 */
public record BuildProject(
    String folder,
    List<String> names,
    boolean aggregator,
    List<String> projectDependencies,
    Libraries libraries,
    List<SourceLayout.Root> roots,
    List<ResourceFilter> filters,
    Optional<String> id,
    Optional<String> encoding) {

  /** Returns a project whose build file could not be read. */
  public static BuildProject unknown(String folder) {
    return new BuildProject(
        folder,
        List.of(),
        false,
        List.of(),
        new Libraries(Set.of(), Map.of()),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }
}

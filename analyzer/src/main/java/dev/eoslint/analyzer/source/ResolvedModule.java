package dev.eoslint.analyzer.source;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * What a running build tool knows about a module. It takes precedence over the module's build file,
 * whose external parents and BOMs cannot be read from the tree. All paths are absolute.
 *
 * @param folder the folder of the build file
 * @param sourceRoots the roots of the main sources
 * @param testRoots the roots of the test sources
 * @param output the folder that the build writes to
 * @param dependencies the versions of external, non-test dependencies, by {@code group:artifact}
 * @param managedVersions the versions in the effective dependency management, by {@code
 *     group:artifact}
 * @param classPath the jars of its external dependencies at run time, direct and transitive, in
 *     order; empty if they are not known
 */
public record ResolvedModule(
    Path folder,
    List<Path> sourceRoots,
    List<Path> testRoots,
    Path output,
    Map<String, String> dependencies,
    Map<String, String> managedVersions,
    List<Path> classPath) {

  /** Creates an immutable description. */
  public ResolvedModule {
    sourceRoots = List.copyOf(sourceRoots);
    testRoots = List.copyOf(testRoots);
    dependencies = Map.copyOf(dependencies);
    managedVersions = Map.copyOf(managedVersions);
    classPath = List.copyOf(classPath);
  }

  /** Creates the description of a module whose class path is not known. */
  public ResolvedModule(
      Path folder,
      List<Path> sourceRoots,
      List<Path> testRoots,
      Path output,
      Map<String, String> dependencies,
      Map<String, String> managedVersions) {
    this(folder, sourceRoots, testRoots, output, dependencies, managedVersions, List.of());
  }
}

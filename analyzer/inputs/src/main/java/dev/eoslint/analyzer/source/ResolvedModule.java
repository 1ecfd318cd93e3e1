package dev.eoslint.analyzer.source;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
 * @param usedModules the folders of the modules of the same build that its main code depends on
 *     directly, in addition to those that its build file shows
 * @param classes where its compiled Kotlin code is
 * @param invocation how Maven was called, if it is the build tool
 * @param resolved false if only the invocation is known, and the build file tells the rest
 */
public record ResolvedModule(
    Path folder,
    List<Path> sourceRoots,
    List<Path> testRoots,
    Path output,
    Map<String, String> dependencies,
    Map<String, String> managedVersions,
    List<Path> classPath,
    List<Path> usedModules,
    CompiledClasses classes,
    Optional<MavenInvocation> invocation,
    boolean resolved)
    implements Serializable {

  /** Creates an immutable description. */
  public ResolvedModule {
    sourceRoots = List.copyOf(sourceRoots);
    testRoots = List.copyOf(testRoots);
    dependencies = Map.copyOf(dependencies);
    managedVersions = Map.copyOf(managedVersions);
    classPath = List.copyOf(classPath);
    usedModules = List.copyOf(usedModules);
  }

  /** Returns this description with another {@link #classPath}. */
  public ResolvedModule withClassPath(List<Path> jars) {
    return new ResolvedModule(
        folder,
        sourceRoots,
        testRoots,
        output,
        dependencies,
        managedVersions,
        jars,
        usedModules,
        classes,
        invocation,
        resolved);
  }

  /** Describes a module of which only the invocation of Maven is known. */
  public static ResolvedModule unresolved(Path folder, MavenInvocation invocation) {
    return new ResolvedModule(
        folder,
        List.of(),
        List.of(),
        folder.resolve("target"),
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        CompiledClasses.UNKNOWN,
        Optional.of(invocation),
        /* resolved= */ false);
  }

  /** Creates the description of a module whose build file shows how its resources are filtered. */
  public ResolvedModule(
      Path folder,
      List<Path> sourceRoots,
      List<Path> testRoots,
      Path output,
      Map<String, String> dependencies,
      Map<String, String> managedVersions,
      List<Path> classPath,
      List<Path> usedModules,
      CompiledClasses classes) {
    this(
        folder,
        sourceRoots,
        testRoots,
        output,
        dependencies,
        managedVersions,
        classPath,
        usedModules,
        classes,
        Optional.empty(),
        /* resolved= */ true);
  }
}

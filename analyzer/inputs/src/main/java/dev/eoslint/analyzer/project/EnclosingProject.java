package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.project.maven.ListedModules;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the project around a path, which has to be analysed to judge that path. */
public final class EnclosingProject {
  private static final String POM = "pom.xml";
  private static final List<String> GRADLE_SETTINGS =
      List.of("settings.gradle", "settings.gradle.kts");
  private static final List<String> BUILD_FILES =
      List.of(POM, "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

  private static final List<String> DEPLOYMENT =
      List.of(
          "charts",
          "compose.yaml",
          "compose.yml",
          "deploy",
          "deployment",
          "docker-compose.yaml",
          "docker-compose.yml",
          "helm",
          "k8s",
          "kubernetes");

  private EnclosingProject() {}

  /**
   * Returns the folder to analyse for {@code input}. That is {@code root}, unless the input lies in
   * a self-contained project: one inside a build that does not include it, such as a sample.
   */
  public static Path within(Path root, Path input) {
    Predicate<Path> inRoot = folder -> folder.startsWith(root);
    return input.equals(root)
        ? root
        : outermostBuild(input, inRoot)
            .filter(build ->
                ancestors(build).filter(inRoot).anyMatch(folder -> has(folder, BUILD_FILES)))
            .orElse(root);
  }

  /** Returns the folder of the outermost build that {@code input} is part of. */
  public static Optional<Path> of(Path input) {
    return outermostBuild(input, folder -> true);
  }

  /** Returns whether {@code folder} is a part of a build or of a deployment above it. */
  public static boolean isPart(Path folder) {
    return (isModule(folder) || holdsModules(folder)) && !of(folder).equals(Optional.of(folder));
  }

  private static Optional<Path> outermostBuild(Path input, Predicate<Path> allowed) {
    Optional<Path> module =
        isModule(input) || holdsModules(input)
            ? Optional.of(input)
            : ancestors(input)
                .filter(allowed)
                .filter(folder -> isModule(folder) || isDeploymentRoot(folder))
                .findFirst();
    return module.map(innermost -> {
      Path outermost = innermost;
      for (Path ancestor : ancestors(innermost).filter(allowed).toList()) {
        if (includes(ancestor, outermost)) {
          outermost = ancestor;
        }
      }
      return outermost;
    });
  }

  /**
   * Gradle settings can compute their projects, so they count for all below that have no build of
   * their own.
   */
  private static boolean includes(Path build, Path folder) {
    return (build.equals(folder.getParent()) && isDeploymentRoot(build))
        || (has(build, GRADLE_SETTINGS)
            && !has(folder, GRADLE_SETTINGS)
            && !has(folder, List.of(POM)))
        || ListedModules.of(build).stream().anyMatch(module -> module.startsWith(folder));
  }

  /** Services that are built one by one form a project if they are deployed together. */
  private static boolean isDeploymentRoot(Path folder) {
    return !has(folder, BUILD_FILES)
        && DEPLOYMENT.stream().anyMatch(name -> Disk.exists(folder.resolve(name)))
        && holdsModules(folder);
  }

  private static boolean isModule(Path folder) {
    return has(folder, BUILD_FILES) || Disk.isDirectory(folder.resolve("src/main"));
  }

  private static boolean holdsModules(Path folder) {
    try {
      return Disk.subfolders(folder).stream().anyMatch(EnclosingProject::isModule);
    } catch (IOException notAReadableFolder) {
      return false;
    }
  }

  private static boolean has(Path folder, List<String> files) {
    return files.stream().anyMatch(name -> Disk.isRegularFile(folder.resolve(name)));
  }

  private static Stream<Path> ancestors(Path path) {
    return Stream.iterate(path, Objects::nonNull, Path::getParent).skip(1);
  }
}

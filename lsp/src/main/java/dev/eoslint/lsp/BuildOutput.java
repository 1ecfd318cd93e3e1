package dev.eoslint.lsp;

import dev.eoslint.analyzer.source.ClassPathRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What builds have left in the output folders of a project: recorded class paths, and the classes
 * of Kotlin sources. Editors often do not watch these folders, so the server polls them.
 */
final class BuildOutput {

  /** Where Maven, Gradle and IntelliJ IDEA put main classes. */
  private static final List<String> CLASS_FOLDERS =
      List.of(
          "target/classes",
          "build/classes/kotlin/main",
          "build/classes/kotlin/jvm/main",
          "out/production/classes");

  /** A Gradle project needs no script of its own. */
  private static final List<String> MODULE_ENTRIES =
      List.of("src", "pom.xml", "build.gradle", "build.gradle.kts");

  private final Path root;
  private Set<Path> modules = Set.of();
  private List<Path> classFolders = List.of();
  private Map<Path, List<Path>> classPaths = Map.of();
  private DiskState files = DiskState.ofTrees(List.of());

  BuildOutput(Path root) {
    this.root = root;
  }

  /** Returns the jars by the folder of their module, as of the last {@link #poll}. */
  Map<Path, List<Path>> classPaths() {
    return classPaths;
  }

  /** Finds the modules around the files of the project. */
  void findModules(Set<Path> sources) {
    modules = modulesAround(sources.stream());
    classFolders =
        modulesAround(sources.stream().filter(file -> file.toString().endsWith(".kt"))).stream()
            .flatMap(module -> CLASS_FOLDERS.stream().map(module::resolve))
            .toList();
  }

  /**
   * Returns the jars and class files that have changed since the last call, and the root if a
   * record has.
   */
  Set<Path> poll() {
    Map<Path, List<Path>> recorded = new HashMap<>();
    for (Path module : modules) {
      ClassPathRecord.of(module).ifPresent(found -> recorded.put(module, found.jars()));
    }
    DiskState now =
        DiskState.ofTrees(
            Stream.concat(classFolders.stream(), recorded.values().stream().flatMap(List::stream))
                .distinct()
                .toList());
    Set<Path> changed = new HashSet<>(now.changesSince(files));
    if (!recorded.equals(classPaths)) {
      changed.add(root);
    }
    classPaths = recorded;
    files = now;
    return changed;
  }

  private Set<Path> modulesAround(Stream<Path> sources) {
    Set<Path> folders = new HashSet<>();
    sources.forEach(file -> {
      Path folder = file.getParent();
      while (folder != null && folder.startsWith(root) && folders.add(folder)) {
        folder = folder.getParent();
      }
    });
    folders.removeIf(
        folder -> MODULE_ENTRIES.stream().map(folder::resolve).noneMatch(Files::exists));
    return folders;
  }
}

package dev.eoslint.lsp;

import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.lint.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one run covers.
 *
 * @param root the folder that the analysis sees
 * @param home the folder from which the settings file and the baseline are looked for upwards
 * @param inputs the folders and files to report on
 */
record ProjectScope(Path root, Path home, List<Path> inputs) {

  private static final List<String> BUILD_FILES =
      List.of(
          "pom.xml", "build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

  /**
   * Covers each workspace folder as {@code eoslint check} would there, and each open file outside
   * them alone. Without any folder, an open file brings its whole project.
   */
  static List<ProjectScope> of(Collection<Path> folders, Collection<Path> openFiles) {
    Map<ProjectFolders, Set<Path>> inputsByHome =
        new TreeMap<>(Comparator.comparing(ProjectFolders::service));
    List<Path> inputs = new ArrayList<>(folders.stream().filter(Files::isDirectory).toList());
    openFiles.stream()
        .filter(file -> folders.stream().noneMatch(file::startsWith))
        .forEach(inputs::add);
    for (Path input : inputs) {
      ProjectFolders found = ProjectFolders.of(List.of(input));
      inputsByHome
          .computeIfAbsent(new ProjectFolders(found.root(), found.home()), first -> new TreeSet<>())
          .add(folders.isEmpty() && isProject(found.service()) ? found.service() : input);
    }
    return inputsByHome.entrySet().stream()
        .filter(entry -> Files.isDirectory(entry.getKey().service()))
        .map(entry ->
            new ProjectScope(
                entry.getKey().root(), entry.getKey().service(), List.copyOf(entry.getValue())))
        .toList();
  }

  ProjectFolders folders() {
    return new ProjectFolders(root, home);
  }

  /** Returns a new map of the open files that the run can read. */
  Map<Path, Revision> within(Map<Path, Revision> open) {
    Map<Path, Revision> own = new HashMap<>(open);
    own.keySet().removeIf(file -> !file.startsWith(root));
    return own;
  }

  /** Returns whether the run reads more than loose files, whose root may be a home folder. */
  boolean coversAProject() {
    return isProject(root) || !root.equals(home) || inputs.stream().anyMatch(Files::isDirectory);
  }

  /** Returns how deep the innermost input around {@code file} lies; -1 if there is none. */
  int depthAround(Path file) {
    return inputs.stream().filter(file::startsWith).mapToInt(Path::getNameCount).max().orElse(-1);
  }

  private static boolean isProject(Path root) {
    return Stream.concat(BUILD_FILES.stream(), SettingsFile.SPELLINGS.stream())
        .map(root::resolve)
        .anyMatch(Files::exists);
  }
}

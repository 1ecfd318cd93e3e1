package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.ignore.TreePath;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the maps of the repository that is being checked, however old they are.
 *
 * <p>No single sign decides. Code is renamed after a map was written, services that were copied
 * from one template have the same files, and many builds are called {@code app}. Transactional ids
 * are no sign: that another repository has the same one is what a run looks for.
 *
 * @param projects the group and name of each project in the build files, by its folder
 * @param services those that the run has analyzed
 */
public record OwnMap(
    SourceTree sources, Path home, Map<String, String> projects, List<Service> services) {

  /**
   * Returns whether a file has the name of the project's folder, or is where its map goes by
   * default.
   */
  static boolean isNamedAsOwn(Path file, Path home) {
    return stem(file).equals(FileNames.name(home))
        || file.equals(home.resolve("eoslint-map.json"))
        || file.equals(home.resolve("target/eoslint/eoslint-map.json"));
  }

  /** Returns what the path of a map calls its repository. */
  static String stem(Path file) {
    String stem =
        FileNames.name(file).replaceFirst("(?i)(?:[.-]?(?:eoslint-)?(?<![a-z])map)?\\.json$", "");
    Path folder = file.getParent();
    while (folder != null
        && Set.of("eoslint", "target", "build").contains(FileNames.name(folder))) {
      folder = folder.getParent();
    }
    return stem.isEmpty() && folder != null ? FileNames.name(folder) : stem;
  }

  static String nameIn(String project) {
    return project.substring(project.lastIndexOf(':') + 1);
  }

  static boolean isTelling(String name) {
    return !name.isBlank() && !Guess.COMMON_PROJECT_NAME.matches(name.toLowerCase(Locale.ROOT));
  }

  boolean is(PeerFiles.Loaded file) {
    PeerMap map = file.map();
    boolean sameProject = map.project().filter(projects::containsValue).isPresent();
    if (map.project().isPresent() && !sameProject && hasProjectAtHome()) {
      return false;
    }
    List<String> code = codeOf(map);
    Set<String> theirNames = applicationNames(map.services(), map.project().stream());
    Set<String> ourNames = applicationNames(services, projects.values().stream());
    boolean sameApplication = !Collections.disjoint(theirNames, ourNames);
    boolean otherApplication = !theirNames.isEmpty() && !ourNames.isEmpty() && !sameApplication;
    boolean sameTopics = hasOurTopics(map);
    if (sameProject && isTelling(nameIn(map.project().orElseThrow()))) {
      return sameTopics
          || sameApplication
          || (!otherApplication && code.stream().map(Folders::parent).anyMatch(this::exists));
    }
    boolean sameFiles =
        code.stream().anyMatch(path -> sources.file(path).isPresent())
            && code.stream().filter(this::exists).count() * 2 > code.size();
    boolean sameName =
        sameApplication
            || isNamedAsOwn(file.location(), home)
            || projects.values().stream()
                .map(OwnMap::nameIn)
                .filter(OwnMap::isTelling)
                .anyMatch(stem(file.location())::equals);
    return !otherApplication
        && Stream.of(sameFiles, sameTopics, sameName).filter(sign -> sign).count() >= 2;
  }

  private boolean hasProjectAtHome() {
    return projects.containsKey("")
        || projects.containsKey(TreePath.of(sources.root(), home).toString());
  }

  /** Returns the Java files that a map names. Every service has an {@code application.yml}. */
  private static List<String> codeOf(PeerMap map) {
    return Stream.concat(
            map.lines().keySet().stream(), map.pipelines().stream().map(PipelineVerdict::site))
        .filter(site -> site.isInCode() && site.library().isEmpty())
        .map(Site::file)
        .distinct()
        .toList();
  }

  private boolean exists(String path) {
    try {
      return Folders.resolve("", path)
          .filter(inside -> Disk.exists(FileNames.resolve(sources.root(), inside)))
          .isPresent();
    } catch (InvalidPathException fromAnotherPlatform) {
      return false;
    }
  }

  /**
   * Returns the names that neither a project nor a folder has, such as {@code
   * spring.application.name}.
   */
  private static Set<String> applicationNames(List<Service> services, Stream<String> projects) {
    Set<String> built = projects.map(OwnMap::nameIn).collect(Collectors.toSet());
    return services.stream()
        .flatMap(service ->
            service.names().stream()
                .skip(service.module().isEmpty() ? 0 : 1)
                .filter(name -> !name.equals(Folders.name(service.module()))))
        .filter(name -> isTelling(name) && !built.contains(name))
        .collect(Collectors.toSet());
  }

  /** Returns whether at least half of what the map reads and writes is read and written here. */
  private boolean hasOurTopics(PeerMap map) {
    Set<String> modules = services.stream().map(Service::module).collect(Collectors.toSet());
    Set<String> ours = services.stream().flatMap(OwnMap::uses).collect(Collectors.toSet());
    // A run on some paths does not analyze all modules.
    List<String> theirs =
        map.services().stream()
            .filter(service ->
                service.module().isEmpty()
                    || modules.contains(service.module())
                    || !exists(service.module()))
            .flatMap(OwnMap::uses)
            .distinct()
            .toList();
    return theirs.stream().filter(ours::contains).count() * 2 >= theirs.size();
  }

  private static Stream<String> uses(Service service) {
    return Stream.concat(
        service.writes().stream().map(write -> "writes " + write.topic()),
        service.reads().stream()
            .flatMap(read ->
                read.group().isEmpty()
                    ? Stream.of("reads " + read.topic())
                    : Stream.of("reads " + read.topic(), "group " + read.group())));
  }
}

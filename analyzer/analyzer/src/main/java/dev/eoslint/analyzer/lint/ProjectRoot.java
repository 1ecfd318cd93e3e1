package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.project.EnclosingProject;
import dev.eoslint.analyzer.source.path.Disk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the folder that a run is relative to. */
public final class ProjectRoot {

  private static final String REPOSITORY = ".git";
  private static final String WRAPPER = ".mvn";
  private static final List<String> MARKS =
      Stream.concat(SettingsFile.SPELLINGS.stream(), Stream.of(REPOSITORY)).toList();

  private ProjectRoot() {}

  /**
   * Returns the nearest folder, from the common folder of the inputs upwards, that holds a settings
   * file, {@code .git} or {@code .mvn}; without any, the outermost build that the common folder is
   * part of, or else that folder itself, widened to contain {@code parents}.
   */
  static Path nearest(List<Path> inputs, List<Path> parents) {
    Path common =
        inputs.stream()
            .map(ProjectRoot::folder)
            .reduce(ProjectRoot::commonFolder)
            .orElseThrow(() -> new IllegalArgumentException("There is no input."));
    return upwardsFrom(common)
        .filter(ProjectRoot::isMarked)
        .findFirst()
        .orElseGet(() ->
            parents.stream()
                .reduce(EnclosingProject.of(common).orElse(common), ProjectRoot::commonFolder));
  }

  /**
   * Returns the project that the marked {@code folder} is a service of, or else that folder.
   * Project generators give each service a {@code .mvn}, so that marks no boundary within a
   * repository.
   */
  static Path around(Path folder) {
    if (!isMarked(folder) || Disk.exists(folder.resolve(REPOSITORY))) {
      return folder;
    }
    Optional<Path> outer = upwardsFrom(folder).skip(1).filter(ProjectRoot::isMarked).findFirst();
    if (EnclosingProject.isPart(folder)) {
      return around(outer.or(() -> EnclosingProject.of(folder)).orElse(folder));
    }
    boolean hasWrapper =
        Disk.exists(folder.resolve(WRAPPER)) && Disk.exists(folder.resolve("pom.xml"));
    return outer
        .filter(above -> hasWrapper && isMarkedOnPurpose(above))
        .filter(above -> !EnclosingProject.within(above, folder).equals(folder))
        .map(ProjectRoot::around)
        .orElse(folder);
  }

  /**
   * Returns the work tree of the Git repository that {@code folder} lies in.
   *
   * @param folder absolute and normalised
   * @return empty when it lies in none
   */
  public static Optional<Path> repositoryOf(Path folder) {
    return upwardsFrom(folder).filter(each -> Disk.exists(each.resolve(REPOSITORY))).findFirst();
  }

  static Stream<Path> upwardsFrom(Path folder) {
    return Stream.iterate(Optional.of(folder), Optional::isPresent, ProjectRoot::parent)
        .flatMap(Optional::stream);
  }

  private static Path folder(Path input) {
    return Disk.isDirectory(input) ? input : parent(Optional.of(input)).orElse(input);
  }

  private static Optional<Path> parent(Optional<Path> folder) {
    return folder.map(Path::getParent);
  }

  private static Path commonFolder(Path first, Path second) {
    Optional<Path> common = Optional.of(first);
    while (common.isPresent() && !second.startsWith(common.get())) {
      common = parent(common);
    }
    return common.orElseThrow(() ->
        new IllegalArgumentException(
            "'%s' and '%s' lie on different drives.".formatted(first, second)));
  }

  private static boolean isMarked(Path folder) {
    return isMarkedOnPurpose(folder) || Disk.exists(folder.resolve(WRAPPER));
  }

  private static boolean isMarkedOnPurpose(Path folder) {
    return MARKS.stream().anyMatch(mark -> Disk.exists(folder.resolve(mark)));
  }
}

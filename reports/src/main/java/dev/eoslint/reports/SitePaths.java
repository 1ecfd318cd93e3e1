package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.ProjectRoot;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;

/** The paths of sites as other tools need them, which do not know the root of the run. */
final class SitePaths {

  private final Path root;
  private final String prefix;

  SitePaths(LintResult result) {
    this.root = result.root().toAbsolutePath().normalize();
    this.prefix = prefix(repositoryOf(result), root);
  }

  /** Returns the root of the Git repository, or that of the run if there is none. */
  static Path repositoryOf(LintResult result) {
    Path root = result.root().toAbsolutePath().normalize();
    return ProjectRoot.repositoryOf(root).orElse(root);
  }

  /** Returns the path from {@code repository} down to {@code root}: empty, or ending in a slash. */
  static String prefix(Path repository, Path root) {
    StringBuilder prefix = new StringBuilder();
    if (!root.equals(repository)) {
      repository
          .relativize(root)
          .forEach(folder -> prefix.append(FileNames.toString(folder)).append('/'));
    }
    return prefix.toString();
  }

  /** Returns a printable {@code path:line:column}, relative to {@code folder} if it is below it. */
  static String positionFrom(Path folder, Path root, Site site) {
    if (JarPlaces.contains(site)) {
      return Printable.oneLine(site.toString());
    }
    return pathFrom(folder, root, site.file()) + ":" + site.startLine() + ":" + site.startColumn();
  }

  /** Returns a printable path, relative to {@code folder} if it is below it. */
  static String pathFrom(Path folder, Path root, String path) {
    Path file = FileNames.resolve(root, path).toAbsolutePath().normalize();
    return Printable.path(
        FileNames.toString(file.startsWith(folder) ? folder.relativize(file) : file));
  }

  String inRepository(Site site) {
    return prefix + site.file();
  }

  String absolute(Site site) {
    return FileNames.toString(FileNames.resolve(root, site.file()).normalize());
  }

  /** Returns {@code path:line:column}, relative to the repository. */
  String position(Site site) {
    return prefix + site;
  }
}

package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the sources jar that belongs to a jar, where Maven or Gradle has left it. */
public final class SourcesJars {
  private static final String ENDING = "-sources.jar";

  private SourcesJars() {}

  static boolean isOne(Path jar) {
    return FileNames.name(jar).endsWith(ENDING);
  }

  /** Looks among the listed files, beside the jar, and in Gradle's folders of the same version. */
  public static Optional<Path> of(Path jar, List<Path> listed) {
    String name = FileNames.name(jar).replaceFirst("\\.jar$", "") + ENDING;
    Path folder = jar.resolveSibling("");
    return Stream.of(
            listed.stream().filter(file -> FileNames.name(file).equals(name)),
            Stream.concat(Stream.of(folder), gradleSiblings(folder))
                .map(each -> FileNames.resolve(each, name)))
        .flatMap(files -> files)
        .filter(Disk::isRegularFile)
        .findFirst();
  }

  /** Gradle keeps each file of a version in a folder that is named by its SHA-1. */
  private static Stream<Path> gradleSiblings(Path folder) {
    Path version = folder.getParent();
    if (version == null || !FileNames.name(folder).matches("[0-9a-f]{30,40}")) {
      return Stream.empty();
    }
    try {
      return Disk.list(version).stream().sorted();
    } catch (IOException unreadable) {
      return Stream.empty();
    }
  }
}

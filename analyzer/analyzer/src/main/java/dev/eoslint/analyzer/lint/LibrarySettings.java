package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Api;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Whether and from where the code of dependencies is read.
 *
 * @param read whether any jar is read
 * @param classPath absolute paths of the jars for the applications that the run reports on, unless
 *     their build tool tells their own. Without any, the jars that the last build has recorded
 *     count
 * @param cache the folder in which to keep what was derived from jars; it is safe to delete
 * @param classes absolute folders with the classes of the project's own Kotlin files, unless their
 *     build tool tells them; empty for the default folders
 * @param builtIn the root that has the generated sources, if a copy without them is analyzed
 * @param mavenRepository the absolute folder of a local Maven repository, whose parents and BOMs
 *     give the versions of Spring Boot and Kafka
 */
@Api
public record LibrarySettings(
    boolean read,
    List<Path> classPath,
    Optional<Path> cache,
    List<Path> classes,
    Optional<Path> builtIn,
    Optional<Path> mavenRepository) {
  /** Reads the jars that a build tool names, and keeps nothing between runs. */
  @Api
  public static final LibrarySettings DEFAULT =
      new LibrarySettings(
          true, List.of(), Optional.empty(), List.of(), Optional.empty(), Optional.empty());

  /** Copies the collections. */
  public LibrarySettings {
    classPath = List.copyOf(classPath);
    classes = List.copyOf(classes);
  }

  /** Returns these settings with the local Maven repository in {@code folder}. */
  public LibrarySettings withMavenRepository(Path folder) {
    return new LibrarySettings(read, classPath, cache, classes, builtIn, Optional.of(folder));
  }

  /** Returns these settings with the reading of jars on or off. */
  public LibrarySettings withRead(boolean on) {
    return new LibrarySettings(on, classPath, cache, classes, builtIn, mavenRepository);
  }

  /** Returns these settings with another class path. */
  @Api
  public LibrarySettings withClassPath(List<Path> jars) {
    return new LibrarySettings(read, jars, cache, classes, builtIn, mavenRepository);
  }

  /** Returns these settings with a cache in {@code folder}. */
  @Api
  public LibrarySettings withCache(Path folder) {
    return new LibrarySettings(
        read, classPath, Optional.of(folder), classes, builtIn, mavenRepository);
  }

  /** Returns these settings with other folders of compiled Kotlin. */
  public LibrarySettings withClasses(List<Path> folders) {
    return new LibrarySettings(read, classPath, cache, folders, builtIn, mavenRepository);
  }

  /** Returns these settings for a copy of the tree in {@code root}. */
  public LibrarySettings forCopyOf(Path root) {
    return new LibrarySettings(read, classPath, cache, classes, Optional.of(root), mavenRepository);
  }
}

package dev.eoslint.analyzer.lint;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Whether and from where the code of dependencies is read.
 *
 * @param read whether any jar is read
 * @param classPath absolute paths of the jars for the applications that the run reports on, unless
 *     their build tool tells their own
 * @param cache the folder in which to keep what was derived from jars; it is safe to delete
 */
public record LibrarySettings(boolean read, List<Path> classPath, Optional<Path> cache) {
  /** Reads the jars that a build tool names, and keeps nothing between runs. */
  public static final LibrarySettings DEFAULT =
      new LibrarySettings(true, List.of(), Optional.empty());

  /** Copies the list. */
  public LibrarySettings {
    classPath = List.copyOf(classPath);
  }

  /** Returns these settings with the reading of jars on or off. */
  public LibrarySettings withRead(boolean on) {
    return new LibrarySettings(on, classPath, cache);
  }

  /** Returns these settings with another class path. */
  public LibrarySettings withClassPath(List<Path> jars) {
    return new LibrarySettings(read, jars, cache);
  }

  /** Returns these settings with a cache in {@code folder}. */
  public LibrarySettings withCache(Path folder) {
    return new LibrarySettings(read, classPath, Optional.of(folder));
  }
}

package dev.eoslint.analyzer.source;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;

/**
 * Where a build puts the classes of a module's main Kotlin sources.
 *
 * @param folders absolute folders of class files; empty to look where Maven and Gradle put them by
 *     default
 * @param current whether the build has just brought them up to date. Otherwise a class that is
 *     older than its source is not read
 */
public record CompiledClasses(List<Path> folders, boolean current) implements Serializable {

  /** Nothing is known, so the default folders are searched. */
  public static final CompiledClasses UNKNOWN = new CompiledClasses(List.of(), false);

  /** Copies the list. */
  public CompiledClasses {
    folders = List.copyOf(folders);
  }
}

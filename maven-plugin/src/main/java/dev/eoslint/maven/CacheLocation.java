package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.reports.cache.ResultCache;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Tells any JVM how to open the result cache.
 *
 * @param folder empty if results are not kept
 * @param pluginJars the plugin with the dependencies that it has in this build
 */
record CacheLocation(Optional<Path> folder, List<Path> pluginJars) implements Serializable {

  static final CacheLocation OFF = new CacheLocation(Optional.empty(), List.of());

  ResultCache open() {
    return folder.map(path -> ResultCache.in(path, pluginJars)).orElse(ResultCache.OFF);
  }

  /** Returns whether it is certain that no result is there, as in a CI job that keeps no cache. */
  boolean isEmpty() {
    return folder.filter(Disk::exists).isEmpty();
  }
}

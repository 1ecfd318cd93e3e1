package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.Transcript;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * Remembers that the local repository has all dependencies of a build. Only then are they resolved
 * beside the build: Maven 3.8 can fail when two threads download the same file.
 *
 * @param run an entry of the result cache, which lies in that repository, for these dependencies
 */
record DownloadMark(CachedRun run) {

  private static final String NAME = "downloaded";

  boolean isSet() {
    return run.find(NAME).isPresent();
  }

  /** Sets the mark, unless Maven would try again to fetch a missing jar or a newer snapshot. */
  void setIfComplete(List<ResolvedModule> modules) throws MojoExecutionException {
    if (modules.stream()
        .flatMap(module -> module.classPath().stream())
        .allMatch(jar -> Disk.exists(jar) && !FileNames.toString(jar).contains("-SNAPSHOT"))) {
      LocalOutputs.findOrMake(run, NAME, Transcript::new);
    }
  }
}

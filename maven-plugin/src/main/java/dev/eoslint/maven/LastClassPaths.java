package dev.eoslint.maven;

import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.util.List;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;

/**
 * Remembers the jars that Maven has last resolved for some inputs. With them, the result cache can
 * tell whether an analysis is needed before Maven has resolved them again.
 */
record LastClassPaths(ResultCache cache, CheckInputs inputs) {

  private static final String NAME = "class paths";

  /** Returns whether the cache has the result, unless the jars turn out to be others. */
  boolean promiseResult() {
    return textIn(entry())
        .filter(jars -> inputs.hasResultIn(inputs.runIn(cache, jars)))
        .isPresent();
  }

  void note(CheckJob job) throws MojoExecutionException {
    CachedRun entry = entry();
    if (!textIn(entry).equals(Optional.of(job.classPaths()))) {
      LocalOutputs.make(
          entry,
          NAME,
          () -> {
            Transcript jars = new Transcript();
            jars.add(NAME, job.classPaths());
            return jars;
          });
    }
  }

  private CachedRun entry() {
    return cache.run(NAME, List.of(inputs));
  }

  private static Optional<String> textIn(CachedRun entry) {
    return entry.find(NAME).flatMap(stored -> stored.text(NAME));
  }
}

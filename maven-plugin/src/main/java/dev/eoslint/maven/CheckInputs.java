package dev.eoslint.maven;

import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.io.Serializable;
import java.nio.file.Path;
import org.apache.maven.plugin.MojoExecutionException;

/** What Maven gives to the analysis of a build, besides the jars. It is the key of the result. */
record CheckInputs(Reactor reactor, Path startFolder, AnalysisOptions options, String mavenVersion)
    implements Serializable {

  /**
   * Reads the settings and fetches the jars. The settings are cached on their own: they decide
   * whether jars are fetched, and reading them loads all rules.
   */
  CheckJob complete(BuildLibraries libraries, ResultCache cache) throws MojoExecutionException {
    GoalSettings settings =
        GoalSettings.of(
            LocalOutputs.findOrMake(
                cache.run(this),
                "settings",
                () ->
                    GoalSettings.of(new Analyzer(reactor, startFolder).settings(options))
                        .toTranscript()));
    return new CheckJob(
        this,
        settings.readLibraries() ? libraries.addedTo(reactor.resolved()) : reactor.resolved(),
        libraries.cache());
  }

  /**
   * Returns the run of the analysis with these inputs and a class path, as {@link
   * CheckJob#classPaths} has it.
   */
  CachedRun runIn(ResultCache cache, String classPaths) {
    return cache.run(this, classPaths);
  }

  /** Returns whether a run has its result. */
  boolean hasResultIn(CachedRun run) {
    return run.find(new GoalOutput.Checked()).isPresent();
  }
}

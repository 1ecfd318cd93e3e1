package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;

/** What Maven gives to the analysis before it resolves anything. It is the key of the result. */
record CheckInputs(Reactor reactor, Path startFolder, AnalysisOptions options, String mavenVersion)
    implements Serializable {

  /**
   * Reads the settings and fetches the jars. The settings are cached on their own: they decide
   * whether jars are fetched, and reading them loads all rules.
   *
   * @param modules those of the reactor, with the transitive dependencies that the analysis needs
   */
  CheckJob complete(List<ResolvedModule> modules, BuildLibraries libraries, ResultCache cache)
      throws MojoExecutionException {
    GoalSettings settings =
        GoalSettings.of(
            LocalOutputs.findOrMake(
                cache.run(this),
                "settings",
                () ->
                    GoalSettings.of(new Analyzer(reactor, startFolder).settings(options))
                        .toTranscript()));
    return new CheckJob(
        this, settings.readLibraries() ? libraries.addedTo(modules) : modules, libraries.cache());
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

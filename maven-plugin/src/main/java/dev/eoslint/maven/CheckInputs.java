package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.reports.cache.ResultCache;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;

/** What Maven gives to the analysis of a build, besides the jars. It is the key of the result. */
record CheckInputs(
    Reactor reactor, Path startFolder, AnalysisOptions options, String mavenVersion) {

  /**
   * Returns the check of the build, which has not analyzed anything yet. The settings are cached on
   * their own: they decide whether jars are fetched, and reading them loads all rules.
   */
  BuildCheck start(BuildLibraries libraries, ResultCache cache) throws MojoExecutionException {
    GoalSettings settings =
        GoalSettings.of(
            BuildCheck.findOrMake(
                cache.run(this),
                "settings",
                () ->
                    GoalSettings.of(new Analyzer(reactor, startFolder).settings(options))
                        .toTranscript()));
    List<ResolvedModule> modules =
        settings.readLibraries() ? libraries.addedTo(reactor.resolved()) : reactor.resolved();
    return new BuildCheck(
        settings,
        modules,
        cache.run(this, modules.stream().map(ResolvedModule::classPath).toList()),
        () -> new Analyzer(reactor, startFolder, libraries.fixedTo(modules)).analyze(options));
  }
}

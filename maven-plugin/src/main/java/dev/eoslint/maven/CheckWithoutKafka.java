package dev.eoslint.maven;

import dev.eoslint.analyzer.check.DependencyKind;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import dev.eoslint.reports.cache.Transcript;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;

/**
 * The check of modules that have nothing to do with Kafka. It is the usual analysis, in Maven's JVM
 * and with only the jars that could hide Kafka code. It gives up as soon as the analyzer finds a
 * module to interpret, since only that needs the whole class path and a JVM of its own.
 *
 * @param libraries the jars that could hide Kafka code
 * @param involved the folders of the modules whose code can run with that of the reporting ones
 * @param leavesOutJars whether the other modules lack such jars, since one of them declares Kafka
 */
record CheckWithoutKafka(
    CheckInputs inputs, BuildLibraries libraries, Set<Path> involved, boolean leavesOutJars) {

  private static final String GIVEN_UP = "needs the full check";

  /** Returns the check that is worth trying; empty if the POMs already show Kafka. */
  static Optional<CheckWithoutKafka> of(Build build, AnalysisOptions options)
      throws MojoExecutionException {
    List<MavenProject> all = build.projects();
    DeclaredDependencies declared = new DeclaredDependencies(all);
    List<MavenProject> involved = declared.around(build.reportedProjects());
    if (declared.has(DependencyKind.KAFKA, involved)) {
      return Optional.empty();
    }
    boolean leavesOutJars = declared.has(DependencyKind.KAFKA, all);
    List<MavenProject> resolved = leavesOutJars ? involved : all;
    return Optional.of(
        new CheckWithoutKafka(
            build.checkInputs(options),
            build.unknownLibraries(
                declared.has(DependencyKind.UNKNOWN, resolved) ? resolved : List.of()),
            Build.byFolder(involved).keySet(),
            leavesOutJars));
  }

  /**
   * Returns the finished check, or empty if the full one is needed.
   *
   * @throws MojoExecutionException when the settings are wrong or eoslint fails
   */
  Optional<BuildCheck> attempt(ResultCache cache) throws MojoExecutionException {
    CheckJob job = inputs.complete(inputs.reactor().resolved(), libraries, cache);
    if (bringsKafka(job)) {
      return Optional.empty();
    }
    CachedRun run = cache.run("without Kafka", inputs, job.classPaths(), leavesOutJars);
    if (run.find(GIVEN_UP).isPresent()) {
      return Optional.empty();
    }
    LocalOutputs outputs = new LocalOutputs(run, () -> analyze(job));
    try {
      outputs.get(new GoalOutput.Checked());
    } catch (KafkaFound found) {
      run.store(GIVEN_UP, new Transcript());
      return Optional.empty();
    }
    return Optional.of(new BuildCheck(reportingModules(), outputs));
  }

  /** Returns whether a library depends on Kafka, which saves an attempt that would likely fail. */
  private boolean bringsKafka(CheckJob job) {
    return job.modules().stream()
        .filter(module -> involved.contains(module.folder()))
        .flatMap(module -> module.classPath().stream())
        .anyMatch(jar -> DependencyKind.of("", FileNames.name(jar)) == DependencyKind.KAFKA);
  }

  private BuildAnalysis analyze(CheckJob job) throws MojoExecutionException {
    UntilInterpreted progress = new UntilInterpreted();
    BuildAnalysis analysis;
    try {
      analysis = job.analyzer().analyzeReporting(inputs.options(), progress);
    } catch (MojoExecutionException failure) {
      throw progress.isCancelled() ? new KafkaFound() : failure;
    }
    // A deployment file can concern any module, so the analyzer then takes all that mention Kafka.
    // If none does, it has not shown that the modules without their jars are of no concern.
    if (leavesOutJars
        && analysis.whole().sources().files().stream().noneMatch(SourceFile::matters)) {
      throw new KafkaFound();
    }
    return analysis;
  }

  /**
   * Returns the modules whose class paths are recorded, each without jars: an editor must not take
   * a part of them for all. The other modules keep their records.
   */
  private List<ResolvedModule> reportingModules() {
    Reactor reactor = inputs.reactor();
    return reactor.resolved().stream()
        .filter(module -> reactor.reporterOf(module.folder()).isPresent())
        .toList();
  }

  /** Cancels the run before it interprets a module. */
  private static final class UntilInterpreted implements Progress {

    private volatile boolean cancelled;

    @Override
    public void modulesScheduled(int count) {
      if (count > 0) {
        cancelled = true;
        checkCancelled();
      }
    }

    @Override
    public boolean isCancelled() {
      return cancelled;
    }
  }

  /** Ends the attempt. It fails a build only if a reused result turns out to be outdated. */
  private static final class KafkaFound extends MojoExecutionException {

    private static final long serialVersionUID = 1L;

    KafkaFound() {
      super("Kafka code has appeared during the build. Run the build again.");
    }
  }
}

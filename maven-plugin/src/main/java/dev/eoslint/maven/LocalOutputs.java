package dev.eoslint.maven;

import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.Transcript;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The outputs of an analysis in this JVM. */
final class LocalOutputs implements Outputs {

  private final CachedRun run;
  private final Callable<BuildAnalysis> analyzer;
  private @Nullable BuildAnalysis analysis;

  LocalOutputs(CachedRun run, Callable<BuildAnalysis> analyzer) {
    this.run = run;
    this.analyzer = analyzer;
  }

  /** Analyzes before anyone asks for an output. */
  void analyze() throws MojoExecutionException {
    recorded(run, this::analysis);
  }

  @Override
  public Transcript get(GoalOutput output) throws MojoExecutionException {
    return findOrMake(
        run,
        output,
        () -> {
          Transcript transcript = new Transcript();
          output.render(analysis(), transcript);
          return transcript;
        });
  }

  @Override
  public boolean areReused() {
    return analysis == null;
  }

  private BuildAnalysis analysis() throws Exception {
    if (analysis == null) {
      analysis = analyzer.call();
      run.discardIfUnrepeatable(analysis.whole());
    }
    return analysis;
  }

  /** Returns the stored output of this name, or has {@code work} make it and stores it. */
  static Transcript findOrMake(CachedRun run, Object name, Callable<Transcript> work)
      throws MojoExecutionException {
    Optional<Transcript> earlier = run.find(name);
    return earlier.isPresent() ? earlier.get() : make(run, name, work);
  }

  /** Runs {@code work} to make the output of this name, and stores it. */
  static Transcript make(CachedRun run, Object name, Callable<Transcript> work)
      throws MojoExecutionException {
    Transcript made = recorded(run, work);
    run.store(name, made);
    return made;
  }

  private static <T> T recorded(CachedRun run, Callable<T> work) throws MojoExecutionException {
    try {
      return run.record(work);
    } catch (ExecutionException wrapped) {
      throw wrapped.getCause() instanceof MojoExecutionException explained
          ? explained
          : Analyzer.fault(wrapped);
    }
  }
}

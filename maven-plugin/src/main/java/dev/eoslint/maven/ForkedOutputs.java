package dev.eoslint.maven;

import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.Transcript;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.jspecify.annotations.Nullable;

/** The outputs of an analysis in a JVM of its own, which starts only if the cache lacks one. */
final class ForkedOutputs implements Outputs {

  private final CachedRun run;
  private final Launch launch;
  private @Nullable AnalysisProcess process;

  ForkedOutputs(CachedRun run, Launch launch) {
    this.run = run;
    this.launch = launch;
  }

  @Override
  public Transcript get(GoalOutput output) throws MojoExecutionException {
    if (process == null) {
      Optional<Transcript> earlier = run.find(output);
      if (earlier.isPresent()) {
        return earlier.get();
      }
      process = launch.start();
    }
    return process.get(output);
  }

  @Override
  public boolean areReused() {
    return process == null;
  }

  @Override
  public void end() {
    if (process != null) {
      process.end();
    }
  }

  /** Starts the JVM. */
  @FunctionalInterface
  interface Launch {
    AnalysisProcess start() throws MojoExecutionException;
  }
}

package dev.eoslint.maven;

import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Starts the JVM of an analysis before its order is ready, so that it loads its classes while Maven
 * resolves the class path. Thread-safe.
 */
final class StandbyJvm {

  private final AnalysisJvm jvm;
  private final Build build;
  private final Log log;
  private @Nullable AnalysisProcess process;
  private boolean ended;

  StandbyJvm(AnalysisJvm jvm, Build build, Log log) {
    this.jvm = jvm;
    this.build = build;
    this.log = log;
    build.end().add(this::end);
  }

  /** Starts the JVM in the background, unless the result cache seems to make it needless. */
  void startUnless(BooleanSupplier resultIsStored) {
    // A failure to start comes again, and is told, when the JVM is needed.
    Daemons.of(
            new FutureTask<>(
                () -> resultIsStored.getAsBoolean() ? null : get(/* analyzes= */ true)))
        .start();
  }

  /**
   * Returns the JVM, and starts it if that has not happened yet.
   *
   * @param analyzes whether the result cache is expected to lack its result
   */
  synchronized AnalysisProcess get(boolean analyzes) throws MojoExecutionException {
    if (ended) {
      throw new MojoExecutionException("The build has ended.");
    } else if (process == null) {
      process = new AnalysisProcess(jvm.start(build.startFolder(), analyzes), log);
    }
    return process;
  }

  private synchronized void end() {
    ended = true;
    if (process != null) {
      process.end();
    }
  }
}

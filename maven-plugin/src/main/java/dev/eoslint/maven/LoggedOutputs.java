package dev.eoslint.maven;

import dev.eoslint.reports.RunProgress;
import dev.eoslint.reports.cache.Transcript;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/** The outputs of an analysis in Maven's JVM, whose status is logged while the build waits. */
record LoggedOutputs(LocalOutputs outputs, RunProgress progress, Log log) implements Outputs {

  @Override
  public Transcript get(GoalOutput output) throws MojoExecutionException {
    CompletionService<Transcript> thread =
        new ExecutorCompletionService<>(work -> Daemons.of(work).start());
    var _ = thread.submit(() -> outputs.get(output));
    try {
      return LoggedWait.until(thread::poll, progress::status, log).get();
    } catch (ExecutionException wrapped) {
      throw wrapped.getCause() instanceof MojoExecutionException explained
          ? explained
          : Analyzer.fault(wrapped);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new MojoExecutionException("eoslint was interrupted.", interrupted);
    }
  }

  @Override
  public boolean areReused() {
    return outputs.areReused();
  }
}

package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.maven.Messages.Order;
import dev.eoslint.maven.Messages.Rendered;
import dev.eoslint.reports.RunProgress;
import dev.eoslint.reports.cache.CachedRun;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.maven.plugin.MojoExecutionException;

/** The analysis that Maven has ordered, as the JVM that runs it sees it. */
final class OrderedAnalysis {

  private final CachedRun run;
  private final LocalOutputs outputs;
  private boolean analyzed;
  private Optional<RemoteFailure> failure = Optional.empty();

  private OrderedAnalysis(Order order, RunProgress progress, Consumer<String> log) {
    run = order.job().runIn(order.cache().open());
    outputs = order.job().localOutputs(run, progress, log);
  }

  /** Analyzes, unless the order is early and the cache has the result. */
  static OrderedAnalysis run(Order order, RunProgress progress, Consumer<String> log) {
    OrderedAnalysis analysis = new OrderedAnalysis(order, progress, log);
    if (!order.early()) {
      analysis.analyze();
    } else if (!order.job().inputs().hasResultIn(analysis.run)) {
      analysis.run.watchInputs();
      analysis.analyze();
    }
    return analysis;
  }

  private void analyze() {
    analyzed = true;
    try {
      outputs.analyze();
    } catch (MojoExecutionException cause) {
      failure = Optional.of(RemoteFailure.of(cause));
    }
  }

  /** Returns the answer to one of the {@link Messages}. */
  Record answer(Object request) throws IOException {
    if (!(request instanceof GoalOutput output)) {
      return new Collected(analyzed, run.changedInput());
    }
    try {
      return failure.isPresent() ? failure.get() : new Rendered(outputs.get(output).encode());
    } catch (MojoExecutionException cause) {
      return RemoteFailure.of(cause);
    }
  }
}

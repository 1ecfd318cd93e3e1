package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.maven.Messages.Order;
import dev.eoslint.maven.Messages.Rendered;
import dev.eoslint.reports.cache.CachedRun;
import java.io.IOException;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;

/** The analysis that Maven has ordered, as the JVM that runs it sees it. */
final class OrderedAnalysis {

  private final CachedRun run;
  private final LocalOutputs outputs;
  private boolean analyzed;
  private Optional<RemoteFailure> failure = Optional.empty();

  private OrderedAnalysis(Order order) {
    run = order.job().runIn(order.cache().open());
    outputs = order.job().localOutputs(run);
  }

  /** Analyzes, unless the order is early and the cache has the result. */
  static OrderedAnalysis run(Order order) {
    OrderedAnalysis analysis = new OrderedAnalysis(order);
    if (!order.early()) {
      analysis.analyze();
    } else if (!analysis.isCached(order.job().inputs().reactor())) {
      analysis.run.watchInputs();
      analysis.analyze();
    }
    return analysis;
  }

  /** Every check asks for the log of the first module that reports. */
  private boolean isCached(Reactor reactor) {
    return reactor
        .firstReporter()
        .flatMap(module -> run.find(new GoalOutput.Findings(module.id())))
        .isPresent();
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

package dev.eoslint.maven;

import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenExecutionRequest;

/**
 * Runs actions when the build ends, whether it has passed or failed. The JVM may live on, as in the
 * Maven daemon.
 *
 * @param shared the map of {@link Build#shared()}
 */
record BuildEnd(Map<Object, Object> shared, MavenExecutionRequest build) {

  /** Adds an action, which runs before those that were added earlier and may add others. */
  @SuppressWarnings("unchecked")
  void add(Runnable action) {
    ((Deque<Runnable>) shared.computeIfAbsent("at the end", first -> listen())).push(action);
  }

  private Deque<Runnable> listen() {
    Deque<Runnable> actions = new ConcurrentLinkedDeque<>();
    BuildEvents.listen(
        build,
        ExecutionEvent.Type.SessionEnded,
        event -> {
          while (!actions.isEmpty()) {
            actions.pop().run();
          }
        });
    return actions;
  }
}

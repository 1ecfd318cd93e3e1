package dev.eoslint.drills;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A running process with its descendants, such as the JVM that a start script runs. */
final class ProcessTree implements AutoCloseable {
  private static final Duration GRACE = Duration.ofSeconds(30);

  private final Process root;

  /** Descendants are remembered, since they cannot be found once their parent has ended. */
  private final Set<ProcessHandle> known = ConcurrentHashMap.newKeySet();

  private final Thread onShutdown = new Thread(this::destroyForcibly, "eoslint-drill-cleanup");

  ProcessTree(Process root) {
    this.root = root;
    Runtime.getRuntime().addShutdownHook(onShutdown);
    forward(root.getInputStream(), System.out);
    forward(root.getErrorStream(), System.err);
    watchDescendants();
  }

  /** A start script can fail and leave its children behind. */
  private void watchDescendants() {
    if (root.isAlive()) {
      root.descendants().forEach(known::add);
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(this::watchDescendants);
    }
  }

  /**
   * An inherited stream would corrupt Surefire's channel, and an unread one would block the child.
   */
  private static void forward(InputStream from, PrintStream to) {
    Thread pump =
        new Thread(
            () -> {
              try (from) {
                from.transferTo(to);
              } catch (IOException ended) {
                to.flush();
              }
            },
            "eoslint-drill-output");
    pump.setDaemon(true);
    pump.start();
  }

  Optional<Integer> exitCode() {
    return root.isAlive() ? Optional.empty() : Optional.of(root.exitValue());
  }

  /** Ends all processes without their shutdown hooks. */
  void kill() throws InterruptedException {
    destroyForcibly();
    if (!awaitEnd()) {
      throw new IllegalStateException(
          "The process " + root.pid() + " or a child of it cannot be killed.");
    }
  }

  @Override
  public void close() throws InterruptedException {
    try {
      processes().forEach(ProcessHandle::destroy);
      awaitEnd();
    } finally {
      kill();
      Runtime.getRuntime().removeShutdownHook(onShutdown);
    }
  }

  private void destroyForcibly() {
    processes().forEach(ProcessHandle::destroyForcibly);
  }

  /** The root comes first, so that a script cannot replace a child that has ended. */
  private List<ProcessHandle> processes() {
    if (root.isAlive()) {
      root.descendants().forEach(known::add);
    }
    return Stream.concat(Stream.of(root.toHandle()), known.stream()).toList();
  }

  @CanIgnoreReturnValue
  private boolean awaitEnd() throws InterruptedException {
    long start = System.nanoTime();
    while (root.isAlive() || processes().stream().anyMatch(ProcessTree::isRunning)) {
      if (System.nanoTime() - start > GRACE.toNanos()) {
        return false;
      }
      Thread.sleep(Waiter.POLL_INTERVAL.toMillis());
    }
    return true;
  }

  /** In a container without an init process, a dead orphan stays "alive", but has no command. */
  static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }
}

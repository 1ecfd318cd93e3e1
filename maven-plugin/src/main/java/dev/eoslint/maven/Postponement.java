package dev.eoslint.maven;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Puts off the work of a goal until other modules are built: those with Kotlin code, or all after
 * {@code start}. The analysis covers all modules at once, while Maven finishes one module before it
 * compiles the next.
 *
 * @param shared the map of {@link Build#shared()}
 * @param execution tells this execution of this goal from others
 */
record Postponement(Map<Object, Object> shared, String execution) {

  /**
   * Does the work of a module, after that of the modules that were put off, or puts it off too.
   *
   * @param awaited the modules that run this execution and must have reached it
   * @return whether the work was done
   */
  boolean run(String module, Collection<String> awaited, Work work)
      throws MojoExecutionException, MojoFailureException {
    List<Callable<?>> due;
    synchronized (shared) {
      Set<String> arrived = state("arrived", new HashSet<>());
      List<Callable<?>> waiting = state("waiting", new ArrayList<>());
      arrived.add(module);
      waiting.add(
          () -> {
            work.run();
            return module;
          });
      if (!arrived.containsAll(awaited)) {
        return false;
      }
      due = takeWaiting();
    }
    callAll(due);
    return true;
  }

  /** Does the work that was put off. */
  void runWaiting() throws MojoExecutionException, MojoFailureException {
    callAll(takeWaiting());
  }

  private List<Callable<?>> takeWaiting() {
    synchronized (shared) {
      List<Callable<?>> waiting = state("waiting", new ArrayList<>());
      List<Callable<?>> due = List.copyOf(waiting);
      waiting.clear();
      return due;
    }
  }

  /** Only classes of the JDK are shared, since a module can have a class loader of its own. */
  @SuppressWarnings("unchecked")
  private <T> T state(String name, T initial) {
    return (T) shared.computeIfAbsent(List.of(name, execution), first -> initial);
  }

  private static void callAll(List<Callable<?>> due)
      throws MojoExecutionException, MojoFailureException {
    try {
      for (Callable<?> work : due) {
        Object unused = work.call();
      }
    } catch (MojoExecutionException | MojoFailureException | RuntimeException failure) {
      throw failure;
    } catch (Exception undeclared) {
      throw new IllegalStateException(undeclared);
    }
  }

  /** What a goal does in one module. */
  @FunctionalInterface
  interface Work {
    void run() throws MojoExecutionException, MojoFailureException;
  }
}

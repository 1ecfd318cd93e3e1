package dev.eoslint.analyzer.checker.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's future: the outcome of a send or asynchronous task that has been started. It
 * is pending until it completes with a value or fails, and then runs its listeners.
 */
public final class PendingResult implements Val {
  private final List<Runnable> listeners = new ArrayList<>();
  private @Nullable Val result;
  private @Nullable Failure failure;
  private List<PendingResult> needs = List.of();

  /** Says which promises have to settle for this one to, so that a wait runs only those. */
  public void dependsOn(List<PendingResult> others) {
    needs = List.copyOf(others);
  }

  public List<PendingResult> needs() {
    return needs;
  }

  public boolean isDone() {
    return result != null || failure != null;
  }

  public Val result() {
    return result == null ? NULL : result;
  }

  public Optional<Failure> failure() {
    return Optional.ofNullable(failure);
  }

  public void complete(Val value) {
    if (!isDone()) {
      result = value;
      listeners.forEach(Runnable::run);
    }
  }

  public void fail(Failure cause) {
    if (!isDone()) {
      failure = cause;
      listeners.forEach(Runnable::run);
    }
  }

  /** Runs {@code listener}, which must not throw {@link Thrown}, once it is done. */
  public void whenDone(Runnable listener) {
    if (isDone()) {
      listener.run();
    } else {
      listeners.add(listener);
    }
  }
}

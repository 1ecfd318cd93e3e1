package dev.eoslint.oracle.runner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/** One process of a program, from its start to its death. */
final class Life {

  /** Unwinds a dead process. Whatever its handlers still try throws this again. */
  static final class Death extends Error {
    Death() {
      super("The process is dead.", null, false, false);
    }
  }

  // Work in the background happens as late as it can: when somebody waits, or at the next poll.
  private final Queue<Runnable> sends = new ArrayDeque<>();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Runnable> releases = new ArrayList<>();
  private final Script script;
  private Runnable beforeDrain = () -> {};
  private boolean dead;
  private boolean drained;

  Life(Script script) {
    this.script = script;
  }

  /** Begins a step that can crash or fail in these ways, and returns what happens to it. */
  Fault.Kind begin(String call, Fault.Kind... failures) {
    requireAlive();
    List<Fault.Kind> kinds = new ArrayList<>(Arrays.asList(failures));
    kinds.add(Fault.Kind.CRASH_AFTER);
    // With nothing in the background, this is the same as a crash after the previous step.
    if (!sends.isEmpty() || !tasks.isEmpty()) {
      kinds.add(Fault.Kind.CRASH_BEFORE);
    }
    Fault.Kind kind = script.step(call, kinds);
    if (kind == Fault.Kind.CRASH_BEFORE) {
      die();
      throw new Death();
    }
    return kind;
  }

  /** Ends a step with what {@link #begin} returned. */
  void end(Fault.Kind kind) {
    if (kind == Fault.Kind.CRASH_AFTER) {
      finishBackground();
      die();
      throw new Death();
    }
  }

  void sendLater(Runnable delivery) {
    sends.add(delivery);
  }

  void runLater(Runnable task) {
    requireAlive();
    tasks.add(task);
  }

  void deliverUntil(BooleanSupplier done) {
    advance(sends, done);
  }

  void runTasksUntil(BooleanSupplier done) {
    advance(tasks, done);
  }

  void finishBackground() {
    runTasksUntil(() -> false);
    deliverUntil(() -> false);
  }

  private void advance(Queue<Runnable> queue, BooleanSupplier done) {
    while (!dead && !done.getAsBoolean() && !queue.isEmpty()) {
      queue.remove().run();
    }
    requireAlive();
  }

  /** Registers what the other side does when the process is gone, such as a rollback. */
  void atDeath(Runnable release) {
    releases.add(release);
  }

  void die() {
    if (!dead) {
      dead = true;
      releases.forEach(Runnable::run);
    }
  }

  /** Registers what still runs when a consumer has used up its input. */
  void beforeDrain(Runnable rest) {
    beforeDrain = rest;
  }

  /** Ends the run, because the input is used up. */
  Death drain() {
    beforeDrain.run();
    drained = true;
    die();
    return new Death();
  }

  void requireAlive() {
    if (dead) {
      throw new Death();
    }
  }

  boolean dead() {
    return dead;
  }

  boolean drained() {
    return drained;
  }
}

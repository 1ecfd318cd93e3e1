package dev.eoslint.analyzer.engine.witness;

import dev.eoslint.analyzer.engine.domain.Frame;

/**
 * The phase (start-up or later) and the thread in which code runs. A proof compares the origin of
 * the call that set a typestate with that of the call that relies on it: if they differ, any other
 * code may have run in between.
 *
 * @param startup whether it runs once, at an unknown time before the entry point. A static
 *     initializer that {@code main} triggers is part of {@code main}.
 * @param task how many tasks were started around it
 * @param thread the same, without the tasks that their starter waits for
 */
public record Origin(boolean startup, int task, int thread) {
  public static Origin of(Frame frame) {
    return new Origin(
        frame.isStartup() && !isInMain(frame),
        frame.detachments(),
        frame.onWaitingThread().detachments());
  }

  /** Returns whether all that has run before {@code frame} in its process is known. */
  public static boolean isOnMainThread(Frame frame) {
    return isInMain(frame) && frame.detachments() == 0;
  }

  private static boolean isInMain(Frame frame) {
    return !frame.entered().isEmpty() && frame.entered().get(0).declaration().isMain();
  }

  /** Returns whether no other code can run between this origin and {@code later}. */
  boolean leadsTo(Origin later) {
    return startup == later.startup && thread == later.thread;
  }
}

package dev.eoslint.proofs.programs.verdicts;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** The points at which a program can crash. A record crashes it once, at the step that it names. */
public final class Steps {

  private final Set<String> reached = new ConcurrentSkipListSet<>();
  private final Set<String> crashed = new ConcurrentSkipListSet<>();

  /** Marks the point between two actions on {@code record}. */
  public void reach(String step, String record) {
    reached.add(step);
    if (step.equals(record) && crashed.add(step)) {
      throw new Crash();
    }
  }

  public List<String> reached() {
    return List.copyOf(reached);
  }

  public List<String> crashed() {
    return List.copyOf(crashed);
  }

  /** An error, so that no error handler retries the record or skips it. */
  public static final class Crash extends Error {}
}

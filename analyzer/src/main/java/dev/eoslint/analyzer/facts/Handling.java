package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** What a dialect knows of a listener's container beside its {@link Delivery} and claims. */
public final class Handling {
  private boolean batch;
  private boolean awaitsResult;
  private Optional<Boolean> retries = Optional.empty();
  private Optional<Recoverer> recoverer = Optional.empty();
  private Optional<Task> task = Optional.empty();

  /**
   * Code of the project that takes a failed record.
   *
   * @param handler the error handler
   * @param trace the execution that ran {@code code}
   */
  public record Recoverer(Site handler, Trace trace, Recording.Root code) {}

  /**
   * A sink task of Kafka Connect, whose offsets are committed only after it has been asked to
   * flush.
   *
   * @param flush its {@code preCommit} or else its {@code flush}, if it has one
   * @param choosesOffsets whether {@code flush} returns the offsets to commit
   * @param mayDrain whether {@code flush} does more than to log and copy offsets
   */
  public record Task(Optional<Recording.Root> flush, boolean choosesOffsets, boolean mayDrain) {}

  public void runsAs(Task value) {
    task = Optional.of(value);
  }

  public Optional<Task> task() {
    return task;
  }

  /** Says whether one call gets all records of a poll. */
  public void batch(boolean value) {
    batch = value;
  }

  public boolean batch() {
    return batch;
  }

  /** Says whether the container subscribes to, or waits for, what the listener returns. */
  public void awaitsResult(boolean value) {
    awaitsResult = value;
  }

  public boolean awaitsResult() {
    return awaitsResult;
  }

  /** Says whether a failed record is delivered again before it is given up. */
  public void retries(boolean value) {
    retries = Optional.of(value);
  }

  public Optional<Boolean> retries() {
    return retries;
  }

  public void recoveredBy(Recoverer code) {
    recoverer = Optional.of(code);
  }

  public Optional<Recoverer> recoverer() {
    return recoverer;
  }
}

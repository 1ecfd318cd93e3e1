package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * A job that stores its input positions in checkpoints and commits its output when one completes.
 *
 * @param site where the job is set up
 * @param interval the milliseconds between checkpoints, under the framework's key; 0 if it takes
 *     none. The default applies if nothing in the project sets it, though a cluster still can
 * @param atLeastOnceMode the setting with which checkpoints promise only at-least-once
 * @param sinks what it writes to Kafka
 */
public record CheckpointedJob(
    Site site, Effective interval, Optional<Setting> atLeastOnceMode, List<Sink> sinks) {

  /** How long Flink waits by default before it gives up on a worker and restarts the job. */
  public static final long FAILURE_DETECTION_MILLIS = 50_000;

  /** Copies the sinks. */
  public CheckpointedJob {
    sinks = List.copyOf(sinks);
  }

  /** What a sink promises for its records. */
  public enum Guarantee {
    /** A checkpoint does not wait for them. */
    NONE,
    /** A checkpoint waits until they are acknowledged. */
    AT_LEAST_ONCE,
    /** They are written in a transaction that a checkpoint commits. */
    EXACTLY_ONCE
  }

  /** Where the prefix of a sink's transactional ids comes from. */
  public enum Prefix {
    /** The application sets it or may set it, or the framework derives it from the job. */
    OWN,
    /** It is not set, and all such sinks get the same one. */
    SHARED_DEFAULT,
    /** It is not set, and an exactly-once sink cannot be created without it. */
    MISSING
  }

  /**
   * How the user's API sets the options of a sink.
   *
   * @param exactlyOnce the code that asks for exactly-once
   * @param atLeastOnce the code that asks for at-least-once
   * @param prefix the code that sets a prefix
   */
  public record Spelling(String exactlyOnce, String atLeastOnce, String prefix) {}

  /**
   * A sink whose guarantee is known.
   *
   * @param creation the creation site of its producer
   * @param config the configuration of its producer
   * @param chosen where the application chooses the guarantee; empty for the default
   * @param transactionSetting a prefix or id, which only an exactly-once sink uses
   * @param ignoredFailures the call with which failed sends are only logged
   * @param endless whether an input of it never ends, so that only checkpoints commit
   */
  public record Sink(
      Site creation,
      ClientConfig config,
      Guarantee guarantee,
      Optional<Site> chosen,
      Prefix prefix,
      Optional<Site> transactionSetting,
      Optional<Site> ignoredFailures,
      boolean endless,
      Spelling spelling) {

    /** Returns where the guarantee is chosen, or where the choice belongs. */
    public Site site() {
      return chosen.orElse(creation);
    }
  }
}

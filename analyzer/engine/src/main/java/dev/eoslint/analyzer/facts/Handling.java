package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a dialect knows of a listener's container beside its {@link Delivery} and claims. */
public final class Handling {
  /** The generator of a value that differs in a copy of a record, but not after a crash. */
  public static final String OFFSET_OF_COPY = "offset() on a retry topic";

  private boolean batch;
  private boolean awaitsResult;
  private Optional<Boolean> retries = Optional.empty();
  private Optional<Recoverer> recoverer = Optional.empty();
  private Optional<Task> task = Optional.empty();
  private Optional<Classifier> classifier = Optional.empty();
  private Optional<Drop> failedResult = Optional.empty();
  private Optional<Drop> byDefault = Optional.empty();
  private Optional<String> replacesDefault = Optional.empty();
  private boolean readsIndex;
  private boolean retriesCopies;

  /**
   * A way on which a failed record is skipped without retries that could outlast an outage.
   *
   * @param site what chooses that way
   * @param handler where it is reported
   */
  public record Drop(Site site, Site handler, Explanation explanation) {}

  /**
   * Which exceptions an error handler retries.
   *
   * @param retried the answer for a class and its subclasses, by its qualified name
   * @param drop what becomes of the others, unless they are set aside
   */
  public record Classifier(
      Site site, Map<String, Boolean> retried, boolean byDefault, Optional<Drop> drop) {}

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

  public void classifiesBy(Classifier value) {
    classifier = Optional.of(value);
  }

  public Optional<Classifier> classifier() {
    return classifier;
  }

  /** Says that the failure of a returned future does not reach the error handler. */
  public void dropsFailedResult(Drop drop) {
    failedResult = Optional.of(drop);
  }

  public Optional<Drop> failedResult() {
    return failedResult;
  }

  /** Says that the sources show the framework's default to be in force, which keeps no record. */
  public void dropsByDefault(Site site, Explanation explanation) {
    byDefault = Optional.of(new Drop(site, site, explanation));
  }

  /** Names code that is not run or not read, and that may give the container an error handler. */
  public void defaultMayBeReplacedBy(String code) {
    replacesDefault = Optional.of(code);
  }

  public Optional<String> mayReplaceDefaultAt(Site site) {
    return replacesDefault.filter(any -> isDefaultAt(site));
  }

  public boolean isDefaultAt(Site site) {
    return byDefault.filter(drop -> drop.site().equals(site)).isPresent();
  }

  /** Returns the way past the retries that {@code site} chooses. */
  public Optional<Drop> dropAt(Site site) {
    return Stream.of(classifier.flatMap(Classifier::drop), failedResult, byDefault)
        .flatMap(Optional::stream)
        .filter(drop -> drop.site().equals(site))
        .findFirst();
  }

  /** Says whether the error handler commits a batch up to the record that an exception names. */
  public void readsIndex(boolean value) {
    readsIndex = value;
  }

  public boolean readsIndex() {
    return readsIndex;
  }

  /** Says whether a retry gets a copy of the record on another topic, at another offset. */
  public void retriesCopies(boolean value) {
    retriesCopies = value;
  }

  public boolean retriesCopies() {
    return retriesCopies;
  }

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

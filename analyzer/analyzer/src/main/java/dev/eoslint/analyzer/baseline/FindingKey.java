package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Identifies a finding without its position or message. Baselines store keys, so computing one
 * differently requires a new version of {@link BaselineFile}.
 *
 * @param file the path relative to the root
 * @param rule the name of the rule
 * @param symbol the enclosing Java member or the configuration key; empty if there is none
 * @param checksum four hex digits for the reported code: enough to tell neighbors apart, too few to
 *     recover a value
 * @param extent empty in an entry of an earlier release
 */
public record FindingKey(
    String file, String rule, String symbol, String checksum, Optional<Extent> extent)
    implements Comparable<FindingKey> {

  private static final Comparator<FindingKey> ORDER =
      Comparator.comparing(FindingKey::file)
          .thenComparing(FindingKey::rule)
          .thenComparing(FindingKey::symbol)
          .thenComparing(FindingKey::checksum)
          .thenComparing(key -> key.extent().map(Extent::toString).orElse(""));

  /** Returns the key of the same finding in a renamed file. */
  public FindingKey withFile(String renamed) {
    return new FindingKey(renamed, rule, symbol, checksum, extent);
  }

  /** Returns this key with another extent. */
  public FindingKey withExtent(Optional<Extent> other) {
    return new FindingKey(file, rule, symbol, checksum, other);
  }

  /** Returns the rule, the file and the symbol, which an edit leaves unchanged. */
  public List<String> place() {
    return List.of(rule, file, symbol);
  }

  /** Returns the pipelines for which the call is accepted; none if it is accepted for all. */
  public List<CallerKey> callers() {
    return extent.map(Extent::callers).orElse(List.of());
  }

  /** Returns this key with other callers. */
  public FindingKey withCallers(List<CallerKey> callers) {
    return withExtent(extent.map(old -> old.withCallers(callers)));
  }

  /** Returns the undecided main checks; none for other findings, or if the entry does not say. */
  public List<String> checks() {
    return review().map(Review::checks).orElse(List.of());
  }

  /** Returns this key with the checks and the calls of {@code other} added. */
  public FindingKey withChecksAndCallsOf(FindingKey other) {
    Optional<Review> both = review().map(own -> other.review().map(own::withChecksOf).orElse(own));
    return withExtent(
        extent.map(old -> old.withReview(both).withCalls(calls().with(other.calls()))));
  }

  Calls calls() {
    return extent.map(Extent::calls).orElse(Calls.NONE);
  }

  /**
   * Returns false for a place that was not checked and has another check, value or call than it had
   * {@code earlier}. An entry without a review only shows whether its code has changed.
   */
  boolean isWithinReviewOf(FindingKey earlier) {
    if (review().isEmpty()) {
      return true;
    } else if (earlier.review().isEmpty()) {
      return checksum.equals(earlier.checksum);
    }
    return hasOnlyChecksOf(earlier)
        && ((calls().marks().isEmpty() || earlier.calls().marks().isEmpty())
            ? review().map(Review::value).equals(earlier.review().map(Review::value))
            : calls().areAmong(earlier.calls()));
  }

  boolean hasOnlyChecksOf(FindingKey earlier) {
    return review().stream()
        .allMatch(own -> earlier.review().filter(old -> old.hasChecksOf(own)).isPresent());
  }

  private Optional<Review> review() {
    return extent.flatMap(Extent::review);
  }

  /** Returns whether the finding is known to be more severe than it was {@code earlier}. */
  public boolean isWorseThan(FindingKey earlier) {
    return extent.isPresent()
        && earlier.extent.isPresent()
        && !earlier.extent.get().isAtLeast(extent.get());
  }

  boolean isAsSevereAs(FindingKey other) {
    return (extent.isPresent() && other.extent.isPresent())
        ? extent.get().isAsSevereAs(other.extent.get())
        : extent.equals(other.extent);
  }

  boolean mayBeEditOf(FindingKey earlier) {
    return extent.isEmpty()
        || earlier.extent.isEmpty()
        || extent.get().mayBeEditOf(earlier.extent.get());
  }

  /** Returns whether the file was deleted or renamed. */
  public boolean isFileGone(Path root) {
    return isGone(root, file);
  }

  static boolean isGone(Path root, String file) {
    try {
      return !Disk.exists(FileNames.resolve(root, file));
    } catch (InvalidPathException fromAnotherPlatform) {
      return true;
    }
  }

  @Override
  public int compareTo(FindingKey other) {
    return ORDER.compare(this, other);
  }
}

package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Pairs current findings with earlier ones. Each earlier one is used once, so a second instance of
 * a known finding stays unmatched.
 *
 * @param <T> what represents an earlier finding
 */
public final class Matching<T> {

  private final Map<Finding, FindingKey> current;
  private final Map<T, FindingKey> unmatched;
  private final Map<Finding, T> pairs = new LinkedHashMap<>();

  /**
   * Matches from the strictest comparison to the loosest. Among equals, the order of the maps
   * decides.
   */
  public Matching(Map<T, FindingKey> earlier, CurrentFindings current) {
    this(earlier, current, UnaryOperator.identity());
  }

  /**
   * Matches with findings that another release may have made.
   *
   * @param formerRule gives the rule that may have reported the findings of a rule before
   */
  public Matching(
      Map<T, FindingKey> earlier, CurrentFindings current, UnaryOperator<String> formerRule) {
    this.current = current.open();
    this.unmatched = new LinkedHashMap<>(earlier);
    pairBy(
        (old, key) -> true, key -> List.of(key.rule(), key.file(), key.symbol(), key.checksum()));
    // The same code, taken over by another rule.
    pairBy(
        (old, key) -> formerRule.apply(old.rule()).equals(old.rule()),
        key -> List.of(formerRule.apply(key.rule()), key.file(), key.symbol(), key.checksum()));
    // Moved within its file, or its method was renamed.
    pairBy((old, key) -> true, key -> List.of(key.rule(), key.file(), key.checksum()));
    // Edited in place.
    Map<FindingKey, Boolean> settled = new HashMap<>();
    pairBy(
        (old, key) -> key.mayBeEditOf(old) && !settled.computeIfAbsent(old, current::haveSettled),
        FindingKey::place);
    // While the old file exists, the same mistake in another file is a new one.
    BiPredicate<FindingKey, FindingKey> fileIsGone =
        (old, key) -> old.isFileGone(current.sources().root());
    pairBy(fileIsGone, key -> List.of(key.rule(), key.symbol(), key.checksum()));
    pairBy(fileIsGone, key -> List.of(key.rule(), key.checksum()));
  }

  /**
   * Returns the earlier counterpart of a finding, which may be less severe, or nothing if the
   * finding is new.
   */
  public Optional<T> counterpartOf(Finding finding) {
    return Optional.ofNullable(pairs.get(finding));
  }

  /** Returns the earlier findings that have no current counterpart. */
  public List<T> unmatched() {
    return List.copyOf(unmatched.keySet());
  }

  /** Of an info and a warning that look alike, neither may take the counterpart of the other. */
  private void pairBy(
      BiPredicate<FindingKey, FindingKey> test, Function<FindingKey, List<String>> traits) {
    BiPredicate<FindingKey, FindingKey> fit = test.and((old, key) -> key.isWithinReviewOf(old));
    pairInOrder(fit.and(FindingKey::isAsSevereAs), traits);
    pairInOrder(fit.and((old, key) -> !key.isWorseThan(old)), traits);
    pairInOrder(fit, traits);
  }

  private void pairInOrder(
      BiPredicate<FindingKey, FindingKey> fit, Function<FindingKey, List<String>> traits) {
    Map<List<String>, Deque<T>> candidates = new HashMap<>();
    unmatched.forEach((earlier, key) ->
        candidates.computeIfAbsent(traits.apply(key), first -> new ArrayDeque<>()).add(earlier));
    current.forEach((finding, key) -> {
      Deque<T> alike = candidates.get(traits.apply(key));
      if (alike != null && !pairs.containsKey(finding)) {
        alike.stream()
            .filter(earlier -> fit.test(Objects.requireNonNull(unmatched.get(earlier)), key))
            .findFirst()
            .ifPresent(earlier -> {
              alike.remove(earlier);
              pairs.put(finding, earlier);
              unmatched.remove(earlier);
            });
      }
    });
  }
}

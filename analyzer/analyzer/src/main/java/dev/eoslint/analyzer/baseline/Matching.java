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
 * Pairs current findings with earlier ones. Each earlier one, or each use of its call, is spent
 * once, so a second instance of a known finding stays unmatched.
 *
 * @param <T> what represents an earlier finding
 */
public final class Matching<T> {

  private final Map<Finding, FindingKey> current;
  private final Map<T, FindingKey> earlier;
  private final Map<T, FindingKey> unmatched;
  private final Map<Finding, T> pairs = new LinkedHashMap<>();

  /** For a call that was moved, the earlier findings that had its uses. */
  private final Map<Finding, List<T>> moved = new HashMap<>();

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
    this.earlier = earlier;
    this.unmatched = new LinkedHashMap<>(earlier);
    pairByCode((old, key) -> key.calls().areAmong(old.calls()), formerRule);
    pairMovedCalls();
    pairByCode((old, key) -> true, formerRule);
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

  private void pairByCode(
      BiPredicate<FindingKey, FindingKey> test, UnaryOperator<String> formerRule) {
    pairBy(test, key -> List.of(key.rule(), key.file(), key.symbol(), key.checksum()));
    // The same code, taken over by another rule.
    pairBy(
        test.and((old, key) -> formerRule.apply(old.rule()).equals(old.rule())),
        key -> List.of(formerRule.apply(key.rule()), key.file(), key.symbol(), key.checksum()));
    // Moved within its file, or its method was renamed.
    pairBy(test, key -> List.of(key.rule(), key.file(), key.checksum()));
  }

  /**
   * Finds the calls that do what earlier ones did, whatever their code and place. Extracting a
   * method can join several of them, and inlining one can divide it.
   */
  private void pairMovedCalls() {
    SpareUses<T> spare = new SpareUses<>(earlier);
    pairs.forEach((finding, old) -> spare.spend(old, keyOf(finding)));
    current.forEach((finding, key) -> {
      List<T> holders = pairs.containsKey(finding) ? List.of() : spare.take(key);
      if (!holders.isEmpty()) {
        moved.put(finding, holders);
        holders.stream()
            .filter(unmatched::containsKey)
            .findFirst()
            .ifPresent(it -> pairs.put(finding, it));
        holders.forEach(unmatched::remove);
      }
    });
  }

  private FindingKey keyOf(Finding finding) {
    return Objects.requireNonNull(current.get(finding));
  }

  /**
   * Returns the earlier counterpart of a finding, which it may have outgrown, or nothing if the
   * finding is new.
   */
  public Optional<T> counterpartOf(Finding finding) {
    return ownCounterpartOf(finding).or(() -> counterpartsOf(finding).stream().findFirst());
  }

  /** Returns the same, unless another finding takes the place of that counterpart. */
  public Optional<T> ownCounterpartOf(Finding finding) {
    return Optional.ofNullable(pairs.get(finding));
  }

  /** Returns all earlier findings that a finding continues. Only a call can have several. */
  public List<T> counterpartsOf(Finding finding) {
    return moved.getOrDefault(finding, ownCounterpartOf(finding).stream().toList());
  }

  /** Returns whether a finding is more severe than its counterpart, or has a further target. */
  public boolean outgrows(Finding finding) {
    FindingKey key = keyOf(finding);
    return !moved.containsKey(finding)
        && ownCounterpartOf(finding)
            .map(earlier::get)
            .filter(old -> key.isWorseThan(old) || !key.calls().keepTargetsOf(old.calls()))
            .isPresent();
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
    unmatched.forEach((old, key) ->
        candidates.computeIfAbsent(traits.apply(key), first -> new ArrayDeque<>()).add(old));
    current.forEach((finding, key) -> {
      Deque<T> alike = candidates.get(traits.apply(key));
      if (alike != null && !pairs.containsKey(finding) && !moved.containsKey(finding)) {
        alike.stream()
            .filter(old -> fit.test(Objects.requireNonNull(unmatched.get(old)), key))
            .findFirst()
            .ifPresent(old -> {
              alike.remove(old);
              pairs.put(finding, old);
              unmatched.remove(old);
            });
      }
    });
  }
}

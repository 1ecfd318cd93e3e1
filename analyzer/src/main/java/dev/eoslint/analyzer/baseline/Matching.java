package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.rule.Finding;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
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
   *
   * @param root the folder of the current files
   */
  public Matching(Map<T, FindingKey> earlier, Map<Finding, FindingKey> current, Path root) {
    this(earlier, current, root, UnaryOperator.identity());
  }

  /**
   * Matches with findings that another release may have made.
   *
   * @param formerRule gives the rule that may have reported the findings of a rule before
   */
  public Matching(
      Map<T, FindingKey> earlier,
      Map<Finding, FindingKey> current,
      Path root,
      UnaryOperator<String> formerRule) {
    this.current = current;
    this.unmatched = new LinkedHashMap<>(earlier);
    pairBy(key -> true, key -> List.of(key.rule(), key.file(), key.symbol(), key.checksum()));
    // The same code, taken over by another rule.
    pairBy(
        key -> formerRule.apply(key.rule()).equals(key.rule()),
        key -> List.of(formerRule.apply(key.rule()), key.file(), key.symbol(), key.checksum()));
    // Moved within its file, or its method was renamed.
    pairBy(key -> true, key -> List.of(key.rule(), key.file(), key.checksum()));
    // Edited in place.
    pairBy(key -> true, key -> List.of(key.rule(), key.file(), key.symbol()));
    // While the old file exists, the same mistake in another file is a new one.
    Predicate<FindingKey> fileIsGone = key -> key.isFileGone(root);
    pairBy(fileIsGone, key -> List.of(key.rule(), key.symbol(), key.checksum()));
    pairBy(fileIsGone, key -> List.of(key.rule(), key.checksum()));
  }

  /** Returns the earlier counterpart of a finding, or nothing if the finding is new. */
  public Optional<T> counterpartOf(Finding finding) {
    return Optional.ofNullable(pairs.get(finding));
  }

  /** Returns the earlier findings that have no current counterpart. */
  public List<T> unmatched() {
    return List.copyOf(unmatched.keySet());
  }

  private void pairBy(Predicate<FindingKey> eligible, Function<FindingKey, List<String>> traits) {
    Map<List<String>, Deque<T>> candidates = new HashMap<>();
    unmatched.forEach(
        (earlier, key) -> {
          if (eligible.test(key)) {
            candidates.computeIfAbsent(traits.apply(key), first -> new ArrayDeque<>()).add(earlier);
          }
        });
    current.forEach(
        (finding, key) -> {
          Deque<T> alike = candidates.get(traits.apply(key));
          if (alike != null && !alike.isEmpty() && !pairs.containsKey(finding)) {
            T earlier = alike.remove();
            pairs.put(finding, earlier);
            unmatched.remove(earlier);
          }
        });
  }
}

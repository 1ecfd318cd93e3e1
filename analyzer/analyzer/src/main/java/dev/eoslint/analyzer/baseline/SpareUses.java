package dev.eoslint.analyzer.baseline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The uses of the calls of earlier findings that no current finding has claimed.
 *
 * @param <T> what represents an earlier finding
 */
final class SpareUses<T> {
  private final Map<T, FindingKey> earlier;

  /** The holders of each mark, each as often as it has that mark left. */
  private final Map<String, List<T>> holders = new HashMap<>();

  SpareUses(Map<T, FindingKey> earlier) {
    this.earlier = earlier;
    earlier.forEach((old, key) -> key.calls().marks().forEach(mark -> holdersOf(mark).add(old)));
  }

  private List<T> holdersOf(String mark) {
    return holders.computeIfAbsent(mark, _ -> new ArrayList<>());
  }

  /** Gives {@code key} its uses from the earlier finding that it was paired with. */
  void spend(T old, FindingKey key) {
    key.calls().marks().forEach(mark -> holdersOf(mark).remove(old));
  }

  /** Takes all uses of a call and returns who had them; takes none unless all are there. */
  List<T> take(FindingKey key) {
    Map<String, List<T>> left = new LinkedHashMap<>();
    List<T> found = new ArrayList<>();
    for (String mark : key.calls().marks()) {
      List<T> candidates = left.computeIfAbsent(mark, _ -> new ArrayList<>(holdersOf(mark)));
      Optional<T> nearest =
          candidates.stream()
              .filter(old -> mayHaveMoved(keyOf(old), key))
              .min(
                  Comparator.comparing((T old) -> !keyOf(old).file().equals(key.file()))
                      .thenComparing(old -> !keyOf(old).symbol().equals(key.symbol())));
      if (nearest.isEmpty()) {
        return List.of();
      }
      candidates.remove(nearest.get());
      found.add(nearest.get());
    }
    holders.putAll(left);
    return found.stream().distinct().toList();
  }

  /**
   * Returns whether {@code key} can be the finding of {@code old} at a new place. Only an entry
   * that names its callers can leave its module, since they tell a move from a copy.
   */
  private static boolean mayHaveMoved(FindingKey old, FindingKey key) {
    return old.rule().equals(key.rule())
        && !key.isWorseThan(old)
        && key.hasOnlyChecksOf(old)
        && (!old.callers().isEmpty() || moduleOf(old).equals(moduleOf(key)));
  }

  private static String moduleOf(FindingKey key) {
    return key.file().replaceFirst("(?:^|/)src/.*", "");
  }

  private FindingKey keyOf(T old) {
    return Objects.requireNonNull(earlier.get(old));
  }
}

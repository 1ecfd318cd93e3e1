package dev.eoslint.analyzer.checker.machine;

import java.util.Map;
import java.util.TreeMap;

/**
 * The outcomes that a simulated run gives to the conditions that cannot be computed, such as {@code
 * order.isExpress()}. It selects one path through the code, called a route. A condition that is not
 * listed takes its default outcome.
 *
 * @param steady the outcomes of conditions on the clock or on a size after the first poll
 */
public record BranchChoices(Map<Long, Choice> choices, Map<Long, Choice> steady) {
  public static final BranchChoices USUAL = new BranchChoices(Map.of(), Map.of());

  /** Returns this route with {@code choice} going the other way. */
  public BranchChoices against(Choice choice) {
    Map<Long, Choice> changed = new TreeMap<>(choices);
    changed.put(
        choice.symbol(),
        new Choice(choice.symbol(), choice.kind(), choice.site(), !choice.taken()));
    return new BranchChoices(changed, steady);
  }

  public boolean dependsOn(Choice.Kind kind) {
    return choices.values().stream().anyMatch(choice -> choice.kind() == kind);
  }

  public BranchChoices without(Choice.Kind kind) {
    Map<Long, Choice> left = new TreeMap<>(choices);
    left.values().removeIf(choice -> choice.kind() == kind);
    return new BranchChoices(left, Map.of());
  }

  public BranchChoices settlingAs(BranchChoices other) {
    return new BranchChoices(choices, other.choices);
  }

  /** Returns this route with the choices of {@code other} too. */
  public BranchChoices and(BranchChoices other) {
    Map<Long, Choice> both = new TreeMap<>(choices);
    both.putAll(other.choices);
    return new BranchChoices(both, steady);
  }
}

package dev.eoslint.analyzer.checker.machine;

import java.util.Map;
import java.util.TreeMap;

/**
 * The ways that conditions go which cannot be computed. One that is not listed goes its usual way.
 *
 * @param steady how conditions on load go after the first poll
 */
public record Route(Map<Long, Choice> choices, Map<Long, Choice> steady) {
  public static final Route USUAL = new Route(Map.of(), Map.of());

  /** Returns this route with {@code choice} going the other way. */
  public Route against(Choice choice) {
    Map<Long, Choice> changed = new TreeMap<>(choices);
    changed.put(
        choice.symbol(),
        new Choice(choice.symbol(), choice.kind(), choice.site(), !choice.taken()));
    return new Route(changed, steady);
  }

  public boolean dependsOn(Choice.Kind kind) {
    return choices.values().stream().anyMatch(choice -> choice.kind() == kind);
  }

  public Route without(Choice.Kind kind) {
    Map<Long, Choice> left = new TreeMap<>(choices);
    left.values().removeIf(choice -> choice.kind() == kind);
    return new Route(left, Map.of());
  }

  public Route settlingAs(Route other) {
    return new Route(choices, other.choices);
  }

  /** Returns this route with the choices of {@code other} too. */
  public Route and(Route other) {
    Map<Long, Choice> both = new TreeMap<>(choices);
    both.putAll(other.choices);
    return new Route(both, steady);
  }
}

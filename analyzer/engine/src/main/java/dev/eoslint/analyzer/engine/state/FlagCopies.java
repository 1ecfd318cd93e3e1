package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.typestate.Flag;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Remembers which local variables are copies of another predicate, as after {@code boolean idle =
 * !open}, so that a test of one also constrains the other. An entry lasts until either side
 * changes.
 */
record FlagCopies(Map<Flag, Flag.Copy> byVariable) {
  static final FlagCopies NONE = new FlagCopies(Map.of());

  FlagCopies with(Flag variable, Flag.Copy copy) {
    Map<Flag, Flag.Copy> more = new HashMap<>(byVariable);
    more.put(variable, copy);
    return new FlagCopies(more);
  }

  FlagCopies without(Predicate<Flag> changed) {
    return keep(each -> !changed.test(each.getKey()) && !changed.test(each.getValue().of()));
  }

  FlagCopies commonWith(FlagCopies other) {
    return keep(other.byVariable.entrySet()::contains);
  }

  private FlagCopies keep(Predicate<Map.Entry<Flag, Flag.Copy>> valid) {
    return byVariable.isEmpty()
        ? this
        : new FlagCopies(
            byVariable.entrySet().stream()
                .filter(valid)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }
}

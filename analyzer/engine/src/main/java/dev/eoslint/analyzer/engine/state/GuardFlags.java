package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.Optional;
import java.util.Set;

/**
 * Corrects the typestates at the join after a guard such as {@code if (!open) { begin(); open =
 * true; }}, where the field's value is unknown. The path that skips the block is only taken after
 * an earlier call has run it. So on that path, the clients that the block changes are not in their
 * initial typestate.
 */
final class GuardFlags {
  private GuardFlags() {}

  /** Adjusts two states whose paths are about to meet. */
  static void reconcile(State left, State right) {
    if (!left.protocol().areSameAs(right.protocol())) {
      adjust(left, right);
      adjust(right, left);
    }
  }

  private static void adjust(State skipped, State taken) {
    boolean guarded =
        skipped.protocol().assumptions().entrySet().stream()
            .anyMatch(assumed -> isGuard(assumed.getKey(), assumed.getValue(), skipped, taken));
    if (!guarded) {
      return;
    }
    for (int id : skipped.protocol().idsOf(Typestate::isOfClient)) {
      Set<Typestate> reached = taken.statuses(id);
      skipped.changeStatuses(
          id,
          status ->
              status.isUnfinished() || reached.contains(status)
                  ? status
                  : status.afterOtherMethods());
    }
  }

  private static boolean isGuard(Flag flag, boolean value, State skipped, State taken) {
    return !flag.local()
        && flag.aspect() instanceof Flag.Holds
        && field(flag, skipped)
            .filter(known -> known instanceof AbstractValue.Opaque || known.isKnown(!value))
            .isPresent()
        && field(flag, taken).filter(known -> known.isKnown(value)).isPresent();
  }

  private static Optional<AbstractValue> field(Flag flag, State state) {
    return state
        .object(flag.owner(), Instance.class)
        .map(owner -> owner.fields().getOrDefault(flag.name(), AbstractValue.opaque()));
  }
}

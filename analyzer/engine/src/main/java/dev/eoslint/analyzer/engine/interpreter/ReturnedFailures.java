package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Forgets that a client's call has failed on the paths where a method signals that by a return
 * value that path conditions cannot track, such as a number, an {@code Optional} or some enum
 * constants. The caller may well handle the failure, so keeping it in the typestate would cause
 * false findings.
 */
final class ReturnedFailures {

  private ReturnedFailures() {}

  /**
   * Forgets the failure on each path whose result no successful path returns too. If all paths have
   * a failure, it happened before the call, and the result says nothing about it.
   */
  static void forget(Exits exits) {
    // In "return attempt();", one way to return stands for all those of the other method.
    exits.returned().forEach(CallResults::forgetFailuresTold);
    if (exits.returned().size() < 2
        || exits.returned().stream().allMatch(ReturnedFailures::isFailed)) {
      return;
    }
    Map<AbstractValue, List<State>> byResult = new LinkedHashMap<>();
    for (int index = 0; index < exits.returned().size(); index++) {
      State state = exits.returned().get(index);
      byResult.computeIfAbsent(exits.results().get(index), result -> new ArrayList<>()).add(state);
    }
    byResult.values().stream()
        .filter(states -> states.stream().allMatch(ReturnedFailures::isFailed))
        .flatMap(List::stream)
        .forEach(state -> state.changeAllStatuses(Typestate::whenPerhapsToldApart));
  }

  /**
   * Forgets the failure on each path whose result is not a known enum constant or {@code null},
   * unless flags correlate the two: the unknown result may signal it.
   */
  static void forgetUntold(Exits exits) {
    for (int index = 0; index < exits.returned().size(); index++) {
      AbstractValue result = exits.results().get(index);
      State state = exits.returned().get(index);
      if (!isOne(result, state)) {
        CallResults.forgetFailuresNotTold(state);
      }
    }
  }

  private static boolean isOne(AbstractValue result, State state) {
    return result instanceof AbstractValue.Null || EnumConstants.name(result, state).isPresent();
  }

  private static boolean isFailed(State state) {
    return !state
        .protocol()
        .idsOf(status -> !status.whenPerhapsToldApart().equals(status))
        .isEmpty();
  }
}

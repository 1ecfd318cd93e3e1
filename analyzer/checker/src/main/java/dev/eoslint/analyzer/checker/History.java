package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The ordered events of a simulated run and of the restart after its crash, with helpers to search
 * and count them. The cause of a loss or duplicate and its counterexample are worked out from it.
 */
record History(List<RunEvent> events) {
  static Map<Step, Integer> counts(List<RunEvent> events, int record) {
    Map<Step, Integer> counts = new LinkedHashMap<>();
    for (RunEvent event : events) {
      if (event.kind() == Kind.DONE && event.concerns(record) && event.step() != null) {
        counts.merge(event.step(), 1, Integer::sum);
      }
    }
    return counts;
  }

  RunEvent at(int index) {
    return events.get(index);
  }

  /** Returns the index of the first match from {@code from} and before {@code to}, or -1. */
  int first(int from, int to, Predicate<RunEvent> test) {
    for (int index = Math.max(0, from); index < to; index++) {
      if (test.test(events.get(index))) {
        return index;
      }
    }
    return -1;
  }

  /** Returns the first such event after {@code from}, or the end. */
  int next(int from, Predicate<RunEvent> test) {
    int found = first(from + 1, events.size(), test);
    return found < 0 ? events.size() : found;
  }

  int last(int from, int to, Predicate<RunEvent> test) {
    for (int index = to - 1; index >= Math.max(0, from); index--) {
      if (test.test(events.get(index))) {
        return index;
      }
    }
    return -1;
  }

  static Predicate<RunEvent> is(Kind kind) {
    return event -> event.kind() == kind;
  }

  static Predicate<RunEvent> is(Kind kind, int record) {
    return event -> event.kind() == kind && event.concerns(record);
  }

  static Predicate<RunEvent> is(Kind kind, int record, Step step) {
    return is(kind, record).and(event -> step.equals(event.step()));
  }

  static Predicate<RunEvent> with(Detail detail) {
    return event -> event.detail() == detail;
  }
}

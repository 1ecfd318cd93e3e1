package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.program.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds the sends whose transaction the code aborts after them, and that no run commits. */
final class AbortedSends {

  private final Set<Step> aborted = new LinkedHashSet<>();
  private final Set<Step> committed = new HashSet<>();

  /** Notes what becomes of the sends of a run. An abort after a later fault is not the code's. */
  void note(List<RunEvent> events) {
    List<RunEvent> open = new ArrayList<>();
    for (int index = 0; index < events.size(); index++) {
      RunEvent event = events.get(index);
      boolean ofKafka = event.detail() == RunEvent.Detail.IN_KAFKA_TRANSACTION;
      switch (event.kind()) {
        case STARTED -> {
          if (ofKafka) {
            open.add(event);
          }
        }
        case DONE -> committed.add(event.step());
        case ABORTED -> {
          if (ofKafka && !isFailedCommit(events, index)) {
            open.stream()
                .filter(send -> Objects.equals(send.other(), event.other()))
                .forEach(send -> aborted.add(send.step()));
          }
        }
        case FAILED, NOTICED, STOPPED, REBALANCED, DELIVERED -> open.clear();
        default -> {}
      }
    }
  }

  private static boolean isFailedCommit(List<RunEvent> events, int abort) {
    return abort + 1 < events.size() && events.get(abort + 1).kind() == RunEvent.Kind.NOTICED;
  }

  List<Step> neverCommitted() {
    return aborted.stream().filter(send -> !committed.contains(send)).toList();
  }
}

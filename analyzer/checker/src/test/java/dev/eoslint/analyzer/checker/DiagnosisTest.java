package dev.eoslint.analyzer.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.Diagnosis.Blame;
import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cause and the place that a history is blamed on. */
final class DiagnosisTest {
  private final Step send = new TestProgram().send(Binding.NONE, Completion.FUTURE).step();

  /** A history lists its events as {@code KIND} or {@code KIND:DETAIL}; the first has number 1. */
  @ParameterizedTest
  @CsvSource({
    "DELIVERED PASSED DONE, EARLY_COMMIT, 2",
    "DELIVERED LEFT PASSED, UNPROCESSED, 3",
    "DELIVERED STARTED PASSED, UNCONFIRMED_SEND, 2",
    "DELIVERED STARTED FAILED:QUIETLY PASSED, UNCONFIRMED_SEND, 3",
    "DELIVERED SPAWNED PASSED, HAND_OFF, 2",
    "DELIVERED SPAWNED FAILED TASK_FAILED PASSED, HAND_OFF, 4",
    "DELIVERED HELD PASSED, BUFFERED, 2",
    "DELIVERED HELD PASSED DONE, EARLY_COMMIT, 3",
    "DELIVERED FAILED PASSED, COMMIT_AFTER_FAILURE, 3",
    "DELIVERED FAILED CAUGHT PASSED, COMMIT_AFTER_FAILURE, 4",
    "DELIVERED FAILED CAUGHT HANDLED PASSED, SWALLOWED, 3",
    "DELIVERED FAILED CAUGHT HANDLED CAUGHT:WITHOUT_FAILURE HANDLED PASSED, SWALLOWED, 3",
    "DELIVERED FAILED CAUGHT HANDLED CAUGHT HANDLED PASSED, SWALLOWED, 5",
    "DELIVERED FAILED CAUGHT CAUGHT HANDLED PASSED, SWALLOWED, 4",
    "DELIVERED FAILED:QUIETLY CAUGHT:WITHOUT_FAILURE HANDLED PASSED, SWALLOWED, 3",
    "DELIVERED FAILED CAUGHT HANDLED PASSED:IN_KAFKA_TRANSACTION, SWALLOWED_IN_TRANSACTION, 3",
    "DELIVERED FAILED CAUGHT:BY_RECOVERER HANDLED PASSED, NOT_RECOVERED, 3",
    "DELIVERED FAILED CAUGHT:BY_CONTAINER PASSED, DROPPED, 3",
    "DELIVERED FAILED ABORTED:IN_KAFKA_TRANSACTION PASSED:IN_KAFKA_TRANSACTION, NOT_REWOUND, 3",
    "DELIVERED CRASHED DELIVERED FOUND PASSED, MARKED_EARLY, 4",
    "DELIVERED FOUND:BY_OTHER_RECORD PASSED, SHARED_KEY, 2"
  })
  void aLoss(String history, Cause cause, int event) {
    assertThat(diagnosis(history).ofLoss())
        .returns(cause, Blame::cause)
        .returns(site(event), Blame::site);
  }

  @Test
  void aLossIsNotBlamedOnTheHandlerOfALaterFailure() {
    List<RunEvent> events =
        new ArrayList<>(
            diagnosis("DELIVERED FAILED CAUGHT HANDLED FAILED CAUGHT HANDLED PASSED")
                .history()
                .events());
    events.set(4, new RunEvent(Kind.FAILED, site(5), 0, send, Detail.NONE, null));

    assertThat(new Diagnosis(new History(events), send, 1).ofLoss())
        .isEqualTo(new Blame(Cause.SWALLOWED, site(3), site(2)));
  }

  @ParameterizedTest
  @CsvSource({
    "DELIVERED DONE CRASHED DELIVERED DONE, REDELIVERED",
    "DELIVERED FAILED DONE:IN_KAFKA_TRANSACTION DONE, RETRIED_IN_TRANSACTION",
    "DELIVERED DONE:IN_KAFKA_TRANSACTION FAILED:AFTER_EFFECT CAUGHT DONE, RECOMMITTED",
    "DELIVERED REBALANCED DELIVERED DONE:IN_KAFKA_TRANSACTION DONE, REASSIGNED",
    "DELIVERED DONE:IN_KAFKA_TRANSACTION SOUGHT DELIVERED DONE, REPLAYED",
    "DELIVERED DONE:IN_KAFKA_TRANSACTION CRASHED DELIVERED DONE, OFFSET_LEFT_OUT"
  })
  void aRepetition(String history, Cause cause) {
    assertThat(diagnosis(history).ofRepetition().cause()).isEqualTo(cause);
    assertThat(cause.loses()).isFalse();
  }

  private Diagnosis diagnosis(String history) {
    List<RunEvent> events = new ArrayList<>();
    for (String event : history.split(" ", -1)) {
      String[] parts = event.split(":", -1);
      Kind kind = Kind.valueOf(parts[0]);
      Detail detail = parts.length > 1 ? Detail.valueOf(parts[1]) : Detail.NONE;
      // A handler ends where it has begun.
      Site site = site(kind == Kind.HANDLED ? events.size() : events.size() + 1);
      boolean ofSend = kind == Kind.STARTED || kind == Kind.DONE || kind == Kind.FAILED;
      events.add(new RunEvent(kind, site, 1, ofSend ? send : null, detail, null));
    }
    return new Diagnosis(new History(events), send, 1);
  }

  private static Site site(int line) {
    return new Site("Events.java", line, 1, line, 2);
  }
}

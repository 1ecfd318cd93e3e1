package dev.eoslint.analyzer.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.RunEvent;
import dev.eoslint.analyzer.checker.machine.RunEvent.Detail;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class CounterexampleEventsTest {
  private static final Step WORK = step(5);
  private static final Step MARK = step(4);
  private static final RunEvent ARRIVES = event(Kind.DELIVERED, 1, null);
  private static final RunEvent FAILS = event(Kind.FAILED, 5, WORK);
  private static final RunEvent DONE = event(Kind.DONE, 5, WORK);
  private static final RunEvent CAUGHT = event(Kind.CAUGHT, 7, null);
  private static final RunEvent COMMIT = event(Kind.PASSED, 9, null);
  private static final RunEvent CRASH = event(Kind.CRASHED, 9, null);

  private static Site line(int line) {
    return new Site("Listener.java", line, 1, line, 2);
  }

  private static Step step(int line) {
    return new Step(
        line(line), List.of(), "Dao.save", false, new Step.Unseen(true, List.of(), List.of()));
  }

  private static RunEvent event(Kind kind, int line, @Nullable Step step) {
    return new RunEvent(kind, line(line), 1, step, Detail.NONE, null);
  }

  private static Harm harm(Cause cause, RunEvent blamed, RunEvent... events) {
    return new Harm(
        new Diagnosis.Blame(cause, blamed.site(), WORK.site()),
        WORK,
        1,
        new History(List.of(events)));
  }

  @Test
  void keepsOneAttemptAndTheHandlerThatEndsTheFailure() {
    RunEvent rethrows = event(Kind.CAUGHT, 6, null);
    Harm harm =
        harm(
            Cause.SWALLOWED,
            CAUGHT,
            ARRIVES,
            FAILS,
            rethrows,
            FAILS,
            rethrows,
            CAUGHT,
            COMMIT,
            CRASH);

    assertThat(
            CounterexampleEvents.ofLoss(harm, new History(harm.history().events().subList(0, 7))))
        .containsExactly(ARRIVES, FAILS, CAUGHT, COMMIT);
  }

  @Test
  void keepsACrashThatCutsTheWorkOff() {
    Harm harm = harm(Cause.EARLY_COMMIT, COMMIT, ARRIVES, COMMIT, CRASH);

    assertThat(CounterexampleEvents.ofLoss(harm, new History(List.of(ARRIVES, COMMIT, DONE))))
        .containsExactly(ARRIVES, COMMIT, CRASH);
  }

  @Test
  void keepsTheMarkThatTheCheckFindsAndNoCrashAfterAFailure() {
    RunEvent marks = event(Kind.DONE, 4, MARK);
    RunEvent finds = new RunEvent(Kind.FOUND, line(3), 1, null, Detail.NONE, MARK.site());
    Harm harm =
        harm(
            Cause.MARKED_EARLY, finds, ARRIVES, marks, FAILS, ARRIVES, finds, marks, COMMIT, CRASH);

    assertThat(CounterexampleEvents.ofLoss(harm, harm.history()))
        .containsExactly(ARRIVES, marks, FAILS, ARRIVES, finds);
  }

  @Test
  void endsARepetitionAtTheFirstExecutionThatIsNotDue() {
    RunEvent commitFails = event(Kind.FAILED, 9, null);
    Harm harm =
        harm(
            Cause.REDELIVERED,
            DONE,
            ARRIVES,
            DONE,
            commitFails,
            ARRIVES,
            DONE,
            CRASH,
            ARRIVES,
            DONE);

    assertThat(CounterexampleEvents.ofRepetition(harm, 1))
        .containsExactly(ARRIVES, DONE, commitFails, ARRIVES);
  }
}

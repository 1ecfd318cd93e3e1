package dev.eoslint.analyzer.checker.machine;

import static dev.eoslint.analyzer.checker.TestProgram.OUTAGE;
import static dev.eoslint.analyzer.checker.TestProgram.records;
import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.TestProgram;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Container.Outcome;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step.Client;
import dev.eoslint.analyzer.checker.program.Step.Repetition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a container commits, and what it does with a record whose listener throws. */
final class ContainerModelTest {
  private final TestProgram code = new TestProgram();
  private final Op.Call write = code.write(Repetition.ABSORBED);
  private final Fault failure = new Fault(Fault.Kind.THROWS, write.step(), 1, OUTAGE);

  @ParameterizedTest
  @CsvSource({
    "BEFORE_CALL, PASSED, DONE",
    "ON_RETURN, DONE, PASSED",
    "ON_ACKNOWLEDGMENT, DONE, PASSED",
    "IMMEDIATELY, PASSED, DONE"
  })
  void theModeDecidesWhetherAnEarlyAcknowledgmentCommitsFirst(
      Commit commit, Kind first, Kind second) {
    Program program =
        code.listener(commit, Outcome.REDELIVERED, code.step(Client.ACKNOWLEDGE), write);

    assertThat(Machine.run(program, scenario(Input.SINGLE)).events())
        .extracting(RunEvent::kind)
        .filteredOn(kind -> kind == Kind.DONE || kind == Kind.PASSED)
        .containsExactly(first, second);
  }

  @Test
  void aRecordThatIsNotAcknowledgedIsNotCommitted() {
    Program program = code.listener(Commit.ON_ACKNOWLEDGMENT, Outcome.REDELIVERED, write);

    assertThat(Machine.run(program, scenario(Input.SINGLE)).passed()).isZero();
  }

  @Test
  void aPassingFailureIsRetriedBeforeTheRecordIsSkipped() {
    Run run = run(Outcome.SKIPPED, failure);

    assertThat(records(run, Kind.DELIVERED)).hasSize(2);
    assertThat(records(run, Kind.DONE)).containsExactly(1);
  }

  @ParameterizedTest
  @CsvSource({"REDELIVERED, 1, 0", "SKIPPED, 0, 0", "SET_ASIDE, 0, 1"})
  void theErrorHandlerDecidesOnARecordThatOutlastsTheRetries(
      Outcome outcome, int writes, int deadLetters) {
    Run run = run(outcome, failure.asOutage());

    assertThat(run.passed()).isEqualTo(1);
    assertThat(records(run, Kind.DONE)).hasSize(writes);
    assertThat(records(run, Kind.SET_ASIDE)).hasSize(deadLetters);
  }

  private Run run(Outcome outcome, Fault fault) {
    return Machine.run(
        code.listener(Commit.ON_RETURN, outcome, write), scenario(Input.SINGLE, fault));
  }
}

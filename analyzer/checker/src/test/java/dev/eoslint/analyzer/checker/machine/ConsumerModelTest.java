package dev.eoslint.analyzer.checker.machine;

import static dev.eoslint.analyzer.checker.TestProgram.endOf;
import static dev.eoslint.analyzer.checker.TestProgram.records;
import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.TestProgram;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step.Client;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Polls, positions, commits and rebalances. In {@link Input#FULL}, the first poll has the records 0
 * and 1 of partition 0 and the record 2 of partition 1; the records 3 and 4 follow, one in each.
 */
final class ConsumerModelTest {
  private final TestProgram code = new TestProgram();

  @Test
  void eachRecordIsPolledOnceAndNothingIsCommittedUnasked() {
    Run run = run(false, code.pollLoop());

    assertThat(records(run, Kind.DELIVERED)).containsExactly(0b00111, 0b11000);
    assertThat(run.end()).isEqualTo(Run.End.IDLE);
    assertThat(run.passed()).isZero();
  }

  @Test
  void aRestartBeginsAtTheCommittedOffsets() {
    Scenario restart = scenario(Input.FULL).after(Durable.EMPTY.committing(0, 2));

    assertThat(records(Machine.run(code.main(false, code.pollLoop()), restart), Kind.DELIVERED))
        .containsExactly(0b11100);
  }

  @Test
  void aCommitWithoutOffsetsCommitsThePositions() {
    Run run = run(false, code.poll(), code.step(Client.COMMIT));

    assertThat(endOf(run).committed()).containsExactly(2, 1);
    assertThat(run.passed()).isEqualTo(0b00111);
  }

  @Test
  void aCommittedOffsetPassesOnlyTheRecordsBeforeIt() {
    assertThat(run(false, code.poll(), code.step(Client.COMMIT, code.offsets(0, 1))).passed())
        .isEqualTo(0b00001);
  }

  @Test
  void unknownOffsetsAreADoubtButATimeoutIsNoOffset() {
    Op.Call commit = code.step(Client.COMMIT, new Op.Local("offsets"));
    Run timed = run(false, code.poll(), code.step(Client.COMMIT, new Op.Local("timeout")));

    assertThat(run(false, code.poll(), commit).doubts())
        .isEqualTo(Map.of(commit.site(), Run.Doubt.UNKNOWN_OFFSETS));
    assertThat(timed.doubts()).isEmpty();
    assertThat(timed.passed()).isEqualTo(0b00111);
  }

  @Test
  void autoCommitHappensInTheNextPollAndOnCloseButNotOnUnsubscribe() {
    assertThat(run(true, code.poll()).passed()).isZero();
    assertThat(run(true, code.poll(), code.poll()).passed()).isEqualTo(0b00111);
    assertThat(run(true, code.poll(), code.step(Client.CLOSE)).passed()).isEqualTo(0b00111);
    assertThat(run(true, code.poll(), code.step(Client.UNSUBSCRIBE)).passed()).isZero();
    assertThat(run(false, code.poll(), code.step(Client.CLOSE)).passed()).isZero();
  }

  @Test
  void afterASeekThePartitionsComeBackOneByOne() {
    Op seek = code.step(Client.SEEK, code.partition(0), new Op.Constant(1L));

    assertThat(records(run(false, code.poll(), seek, code.pollLoop()), Kind.DELIVERED))
        .containsExactly(0b00111, 0b10000, 0b01010);
  }

  @Test
  void anUnknownSeekIsADoubtAndGoesBackToTheCommittedOffsets() {
    Op.Call seek = code.step(Client.SEEK, code.partition(0), new Op.Local("somewhere"));
    Run run = run(false, code.poll(), seek, code.poll());

    assertThat(records(run, Kind.DELIVERED)).containsExactly(0b00111, 0b11111);
    assertThat(run.doubts()).isEqualTo(Map.of(seek.site(), Run.Doubt.UNKNOWN_SEEK));
  }

  @Test
  void aSeekToTheEndSkipsAllRecords() {
    Run run = run(false, code.step(Client.SEEK_TO_END), code.pollLoop());

    assertThat(records(run, Kind.DELIVERED)).isEmpty();
    assertThat(run.doubts()).containsValue(Run.Doubt.UNKNOWN_SEEK);
  }

  @Test
  void aPausedPartitionWaitsUntilItIsResumed() {
    Op first = code.library("java.util.List", "of", code.partition(0));
    Run run =
        run(
            false,
            code.step(Client.PAUSE, first),
            code.poll(),
            code.poll(),
            code.step(Client.RESUME, first),
            code.poll());

    assertThat(records(run, Kind.DELIVERED)).containsExactly(0b00100, 0b10000, 0b01011);
  }

  @Test
  void aRebalanceRedeliversWhatIsNotCommitted() {
    Program program = code.main(false, code.pollLoop(code.step(Client.COMMIT, code.offsets(0, 1))));
    Fault rebalance = possible(program, Fault.Kind.REBALANCE).get(0);

    assertThat(records(Machine.run(program, scenario(Input.FULL, rebalance)), Kind.DELIVERED))
        .containsExactly(0b00111, 0b11110);
  }

  @Test
  void aConsumerThatAssignsItsPartitionsIsNeverRebalanced() {
    Program program = code.main(false, code.step(Client.ASSIGN), code.pollLoop());

    assertThat(possible(program, Fault.Kind.REBALANCE)).isEmpty();
    assertThat(possible(program, Fault.Kind.WAKEUP)).hasSize(1);
  }

  @Test
  void onlyACommitThatLosesTheMembershipResetsThePositions() {
    Op.Call commit = code.step(Client.COMMIT);
    Program program = code.main(false, code.pollLoop(code.attempt(commit, "RuntimeException")));

    Map.of(ConsumerModel.MEMBERSHIP_LOST, 0b11111, ConsumerModel.TIMEOUT, 0b11000)
        .forEach((exception, second) -> {
          Fault fault = new Fault(Fault.Kind.THROWS, commit.step(), 0, exception);

          assertThat(records(Machine.run(program, scenario(Input.FULL, fault)), Kind.DELIVERED))
              .as(exception)
              .containsExactly(0b00111, second);
        });
  }

  private Run run(boolean autoCommit, Op... body) {
    return Machine.run(code.main(autoCommit, body), scenario(Input.FULL));
  }

  private static List<Fault> possible(Program program, Fault.Kind kind) {
    return Machine.run(program, scenario(Input.FULL)).possibleFaults().stream()
        .filter(fault -> fault.kind() == kind)
        .toList();
  }
}

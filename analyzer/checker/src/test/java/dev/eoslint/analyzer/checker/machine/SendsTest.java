package dev.eoslint.analyzer.checker.machine;

import static dev.eoslint.analyzer.checker.TestProgram.block;
import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.TestProgram;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Client;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** When sends take effect, inside and outside of transactions. */
final class SendsTest {
  private final TestProgram code = new TestProgram();
  private final Op.Call inTransaction = code.send(Binding.PRODUCER, Completion.FUTURE);
  private final Op begin = code.step(Client.BEGIN);
  private final Op.Call commit = code.step(Client.COMMIT_TRANSACTION);
  private final Op work =
      block(
          begin,
          code.forEachRecord(inTransaction),
          code.step(Client.SEND_OFFSETS, code.offsets(0, 1)));

  @Test
  void aSendCompletesAfterTheOffsetCommitUnlessTheCodeWaits() {
    Op async = code.forEachRecord(code.send(Binding.NONE, Completion.FUTURE));
    Op blocking = code.forEachRecord(code.send(Binding.NONE, Completion.BLOCKING));
    Op offsets = code.step(Client.COMMIT);

    assertThat(effects(run(block(async, offsets)))).containsExactly(Kind.PASSED, Kind.DONE);
    assertThat(effects(run(block(blocking, offsets)))).containsExactly(Kind.DONE, Kind.PASSED);
    assertThat(effects(run(block(async, code.step(Client.FLUSH), offsets))))
        .containsExactly(Kind.DONE, Kind.PASSED);
  }

  @Test
  void outputAndOffsetsTakeEffectOnlyWithTheCommit() {
    assertThat(effects(run(block(work, commit)))).containsExactly(Kind.DONE, Kind.PASSED);
    assertThat(effects(run(block(work, code.step(Client.ABORT))))).isEmpty();
    assertThat(effects(run(block(work, code.step(Client.CLOSE_TRANSACTIONAL))))).isEmpty();
  }

  @Test
  void aSendThatFailsLaterMakesTheCommitThrow() {
    Run run =
        run(
            block(work, commit),
            new Fault(Fault.Kind.FAILS_LATER, inTransaction.step(), 1, ConsumerModel.TIMEOUT));

    assertThat(run.end()).isEqualTo(Run.End.THREW);
    assertThat(effects(run)).isEmpty();
  }

  @Test
  void aCommitThatHasTimedOutCanBeRepeatedButNotAborted() {
    Fault timeout =
        new Fault(Fault.Kind.THROWS_AFTER_EFFECT, commit.step(), 0, ConsumerModel.TIMEOUT);
    Run repeated = run(block(work, code.attempt(commit, "TimeoutException", commit)), timeout);
    Run aborted =
        run(
            block(work, code.attempt(commit, "TimeoutException", code.step(Client.ABORT))),
            timeout);

    assertThat(repeated.struck()).containsExactly(timeout);
    assertThat(repeated.end()).isEqualTo(Run.End.RETURNED);
    assertThat(effects(repeated)).containsExactly(Kind.DONE, Kind.PASSED);
    assertThat(aborted.end()).isEqualTo(Run.End.THREW);
  }

  @Test
  void aSendWithoutATransactionThrowsAndIsADoubt() {
    Run run = run(code.forEachRecord(inTransaction));

    assertThat(run.end()).isEqualTo(Run.End.THREW);
    assertThat(run.doubts()).isEqualTo(Map.of(inTransaction.site(), Run.Doubt.OUT_OF_ORDER));
  }

  private Run run(Op afterPoll, Fault... faults) {
    return Machine.run(code.main(false, code.poll(), afterPoll), scenario(Input.SINGLE, faults));
  }

  private static List<Kind> effects(Run run) {
    return run.events().stream()
        .map(RunEvent::kind)
        .filter(kind -> kind == Kind.DONE || kind == Kind.PASSED)
        .toList();
  }
}

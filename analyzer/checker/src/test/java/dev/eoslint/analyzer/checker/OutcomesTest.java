package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.checker.TestProgram.OUTAGE;
import static dev.eoslint.analyzer.checker.TestProgram.block;
import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Fault;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Container.Commit;
import dev.eoslint.analyzer.checker.program.Container.Outcome;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Client;
import dev.eoslint.analyzer.checker.program.Step.Repetition;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The harms that crashes and restarts bring out of one run, and what excuses missing work. */
final class OutcomesTest {
  private final TestProgram code = new TestProgram();
  private final Op.Call upsert = code.write(Repetition.ABSORBED);
  private final Op.Call commit = code.step(Client.COMMIT);
  private final Fault outage = new Fault(Fault.Kind.THROWS, upsert.step(), 1, OUTAGE);

  @Test
  void aCrashLosesWorkThatFollowsTheCommit() {
    assertThat(harms(loop(commit, code.forEachRecord(upsert))))
        .extracting(harm -> harm.blame().cause(), harm -> harm.blame().site(), Harm::step)
        .containsExactly(tuple(Cause.EARLY_COMMIT, commit.site(), upsert.step()));
  }

  @Test
  void aCrashRepeatsWorkBeforeTheCommitWhichHarmsOnlyIfItAdds() {
    Op.Call insert = code.write(Repetition.ADDS);

    assertThat(harms(loop(code.forEachRecord(upsert, insert), commit)))
        .extracting(harm -> harm.blame().cause(), Harm::step)
        .containsExactly(tuple(Cause.REDELIVERED, insert.step()));
  }

  @Test
  void missingWorkIsNotLostWhileItsOffsetIsUncommitted() {
    Op swallowing = code.forEachRecord(code.attempt(upsert, OUTAGE));

    assertThat(harms(loop(swallowing), outage)).isEmpty();
    assertThat(causes(loop(swallowing, commit), outage)).containsExactly(Cause.SWALLOWED);
  }

  @Test
  void aHandlerKeepsTheRecordByStoringItButNotByADelete() {
    Op delete = code.access(Repetition.ABSORBED, null, new Step.Write("locks", Step.Change.DELETE));
    Op parking = code.attempt(upsert, OUTAGE, code.write(Repetition.ABSORBED));

    assertThat(harms(code.listener(parking), outage)).isEmpty();
    assertThat(causes(code.listener(code.attempt(upsert, OUTAGE, delete)), outage))
        .containsExactly(Cause.SWALLOWED);
  }

  @Test
  void aDeadLetterTopicKeepsTheRecord() {
    assertThat(harms(code.listener(Commit.ON_RETURN, Outcome.SET_ASIDE, upsert), outage.asOutage()))
        .isEmpty();
    assertThat(causes(code.listener(Commit.ON_RETURN, Outcome.SKIPPED, upsert), outage.asOutage()))
        .containsExactly(Cause.DROPPED);
  }

  @Test
  void aMarkBeforeTheWorkMakesTheRedeliverySkipIt() {
    Op seen =
        code.access(Repetition.READS, new Step.Check("inbox", false, false, true, "", true), null);
    Op mark = code.access(Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.PUT));

    assertThat(causes(code.listener(code.when(seen, Op.NOTHING, block(mark, upsert)))))
        .containsExactly(Cause.MARKED_EARLY);
    assertThat(harms(code.listener(code.when(seen, Op.NOTHING, block(upsert, mark))))).isEmpty();
  }

  private Program loop(Op... body) {
    return code.main(false, code.pollLoop(body));
  }

  private static List<Cause> causes(Program program, Fault... faults) {
    return harms(program, faults).stream().map(harm -> harm.blame().cause()).toList();
  }

  private static List<Harm> harms(Program program, Fault... faults) {
    ScenarioRunner runner = new ScenarioRunner(program, false);
    Scenario given = scenario(runner.scenario(BranchChoices.USUAL).input(), faults);
    assertThat(runner.run(given).struck()).containsExactly(faults);
    return runner.harms(given).all();
  }
}

package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.checker.TestProgram.OUTAGE;
import static dev.eoslint.analyzer.checker.TestProgram.block;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the judge makes of the runs of listeners that are written as programs. */
final class JudgeTest {
  private final TestProgram code = new TestProgram();

  @Test
  void anIdempotentWriteHasNoViolation() {
    Result result = judge(code.write(Step.Repetition.ABSORBED));

    assertThat(result.violations()).isEmpty();
    assertThat(result.complete()).isTrue();
    assertThat(result.commits()).isTrue();
  }

  @Test
  void aRepetitionIsKeptOnceHoweverManyRunsShowIt() {
    assertThat(judge(code.write(Step.Repetition.ADDS)).violations())
        .extracting(Violation::cause)
        .containsExactly(Cause.REDELIVERED);
  }

  @Test
  void aSwallowedFailureIsCertainAndBlamedOnItsHandler() {
    Op.Catch handler = handler(Op.NOTHING);

    assertThat(judge(attempt(handler)).violations())
        .singleElement()
        .returns(Cause.SWALLOWED, Violation::cause)
        .returns(handler.site(), Violation::site)
        .returns(Optional.empty(), Violation::doubt);
  }

  @Test
  void aLossThatASettingCanAvoidIsInDoubt() {
    Branch branch = new Branch(code.site(), null, false, false, false);
    Op rethrow = new Op.Throw(code.site(), new Op.Local("e"));
    Op handling = new Op.If(branch, new Op.Unknown("strict", List.of()), rethrow, Op.NOTHING);

    assertThat(judge(attempt(handler(handling))).violations())
        .extracting(Violation::doubt)
        .containsExactly(Optional.of(branch.site()));
  }

  @Test
  void aMarkAfterTheWorkGuardsOnlyAFinishedRecord() {
    Op.Call seen =
        code.access(
            Step.Repetition.READS, new Step.Check("inbox", false, false, true, "", true), null);
    Op mark = code.access(Step.Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.PUT));
    Op.Call work = code.write(Step.Repetition.ADDS);
    Result result =
        judge(
            new Op.If(
                new Branch(code.site(), null, false, false, false),
                seen,
                Op.NOTHING,
                new Op.Block(List.of(work, mark))));

    assertThat(result.guards()).containsEntry(work.step(), seen.site());
    assertThat(result.violations())
        .singleElement()
        .returns(Cause.MARKED_LATE, Violation::cause)
        .satisfies(violation ->
            assertThat(violation.counterexample().steps())
                .anyMatch(step -> step.text().endsWith("has not recorded it as done")));
  }

  @Test
  void aFailureThatOutlastsTheCodesOwnRetriesIsNoPlainSwallowing() {
    Op.Call write = code.write(Step.Repetition.ABSORBED);
    Op.Try second = code.attempt(write, OUTAGE);
    Site lastHandler = second.handlers().get(0).site();
    Result result = judge(code.attempt(write, OUTAGE, second));

    assertThat(result.violations())
        .extracting(Violation::cause)
        .containsExactly(Cause.RETRIES_EXHAUSTED);
    assertThat(result.retries()).isEqualTo(Map.of(lastHandler, new Result.Retries(2, 0)));
  }

  @Test
  void aStepIsNotExaminedIfTheListenerAlwaysThrows() {
    Op.Call write = code.write(Step.Repetition.ABSORBED);
    Op raise = new Op.Throw(code.site(), code.library("java.lang.IllegalStateException", "<init>"));
    Result result = judge(block(write, raise));

    assertThat(result.reached()).contains(write.step());
    assertThat(result.examined()).isEmpty();
    assertThat(judge(write).examined()).contains(write.step());
  }

  @Test
  void aSearchThatNeverGetsToAPollIsIncomplete() {
    Program program = code.main(false, code.write(Step.Repetition.ABSORBED));

    assertThat(ModelChecker.check(program).complete()).isFalse();
  }

  private Result judge(Op body) {
    return ModelChecker.check(code.listener(body));
  }

  private Op attempt(Op.Catch handler) {
    return new Op.Try(code.write(Step.Repetition.ABSORBED), List.of(handler), Op.NOTHING);
  }

  private Op.Catch handler(Op body) {
    return new Op.Catch(code.site(), List.of(OUTAGE), "e", body, false);
  }
}

package dev.eoslint.analyzer.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What the judge makes of the runs of listeners that are written as programs. */
final class JudgeTest {
  private static final Op RECORD = new Op.Local("record");
  private static final String OUTAGE = "DataAccessException";

  private int line;

  @Test
  void anIdempotentWriteHasNoViolation() {
    Result result = judge(write(Step.Repetition.ABSORBED));

    assertThat(result.violations()).isEmpty();
    assertThat(result.complete()).isTrue();
    assertThat(result.commits()).isTrue();
  }

  @Test
  void aRepetitionIsKeptOnceHoweverManyRunsShowIt() {
    assertThat(judge(write(Step.Repetition.ADDS)).violations())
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
    Branch branch = new Branch(site(), null, false, false, false);
    Op rethrow = new Op.Throw(site(), new Op.Local("e"));
    Op handling = new Op.If(branch, new Op.Unknown("strict", List.of()), rethrow, Op.NOTHING);

    assertThat(judge(attempt(handler(handling))).violations())
        .extracting(Violation::doubt)
        .containsExactly(Optional.of(branch.site()));
  }

  @Test
  void aMarkAfterTheWorkGuardsOnlyAFinishedRecord() {
    Op.Call seen =
        access(Step.Repetition.READS, new Step.Check("inbox", false, false, true, "", true), null);
    Op mark = access(Step.Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.PUT));
    Op.Call work = write(Step.Repetition.ADDS);
    Result result =
        judge(
            new Op.If(
                new Branch(site(), null, false, false, false),
                seen,
                Op.NOTHING,
                new Op.Block(List.of(work, mark))));

    assertThat(result.guards()).containsEntry(work.step(), seen.site());
    assertThat(result.violations())
        .singleElement()
        .returns(Cause.MARKED_LATE, Violation::cause)
        .satisfies(
            violation ->
                assertThat(violation.counterexample().steps())
                    .anyMatch(step -> step.text().endsWith("has not marked it")));
  }

  private Result judge(Op body) {
    Site site = site();
    Routine listener = new Routine(site, "Listener", "on", List.of("record"), false);
    listener.define(body, List.of(), true, false);
    Container container =
        new Container(
            site,
            Container.Commit.ON_RETURN,
            /* transactional= */ false,
            /* batch= */ false,
            /* awaitsResult= */ false,
            /* ordersAcknowledgments= */ false,
            new Container.Failure(site, true, Container.Outcome.REDELIVERED, false),
            Container.Signature.PLAIN);
    return ModelChecker.check(
        new Program(
            new Code(List.of(listener), Map.of(), false),
            Optional.of(container),
            false,
            500,
            step -> true));
  }

  private Op attempt(Op.Catch handler) {
    return new Op.Try(write(Step.Repetition.ABSORBED), List.of(handler), Op.NOTHING);
  }

  private Op.Catch handler(Op body) {
    return new Op.Catch(site(), List.of(OUTAGE), "e", body, false);
  }

  private Op.Call write(Step.Repetition repetition) {
    return access(repetition, null, null);
  }

  private Op.Call access(
      Step.Repetition repetition, Step.@Nullable Check check, Step.@Nullable Write write) {
    Site site = site();
    Step.Access access =
        new Step.Access("the call", repetition, true, "", List.of(OUTAGE), false, check, write);
    Step step = new Step(site, List.of(), "Dao.call", false, access);
    return new Op.Call(site, "", "call", null, List.of(RECORD), step, List.of(), false, List.of());
  }

  private Site site() {
    line++;
    return new Site("Listener.java", line, 1, line, 2);
  }
}

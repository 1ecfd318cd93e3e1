package dev.eoslint.analyzer.checker.machine;

import static dev.eoslint.analyzer.checker.TestProgram.OUTAGE;
import static dev.eoslint.analyzer.checker.TestProgram.RECORD;
import static dev.eoslint.analyzer.checker.TestProgram.block;
import static dev.eoslint.analyzer.checker.TestProgram.endOf;
import static dev.eoslint.analyzer.checker.TestProgram.records;
import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.TestProgram;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Repetition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What calls to a store leave behind, and what a later life finds there. */
final class StoresTest {
  private static final Durable.Key ROW = new Durable.Key("inbox", 0);

  private final TestProgram code = new TestProgram();
  private final Op.Call insert =
      code.access(Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.INSERT_UNIQUE));

  @Test
  void aCallThatThrowsMayOrMayNotHaveWritten() {
    assertThat(rowsAfter(Fault.Kind.THROWS)).isEmpty();
    assertThat(rowsAfter(Fault.Kind.THROWS_AFTER_EFFECT))
        .containsOnlyKeys(ROW, StoredColumns.keyOf(ROW.store(), ROW.record()));
  }

  @Test
  void aSecondUniqueInsertThrowsADuplicateKeyException() {
    Op.Call duplicate = code.write(Repetition.ABSORBED);
    Program program = once(code.attempt(insert, "DuplicateKeyException", duplicate));
    Run first = Machine.run(program, scenario(Input.SINGLE));

    assertThat(first.reached()).doesNotContain(duplicate.step());
    assertThat(again(program, first).reached()).contains(duplicate.step());
  }

  @Test
  void aCheckFindsOnlyTheRowsOfItsOwnStore() {
    assertThat(foundOnRedelivery("inbox")).containsExactly(1);
    assertThat(foundOnRedelivery("orders")).isEmpty();
  }

  @Test
  void anOffsetAloneIsNoIdempotencyKeyButTheRecordIs() {
    Op offset =
        new Op.Call(
            code.site(), "", "offset", RECORD, List.of(), null, List.of(), false, List.of());

    assertThat(sharedKeys(offset)).isNotEmpty();
    assertThat(sharedKeys(RECORD)).isEmpty();
  }

  private List<Integer> sharedKeys(Op key) {
    Op header = code.step(Step.Marker.KEY, new Op.Constant("Idempotency-Key"), key);
    Program program = once(block(header, code.write(Repetition.KEYED)));
    return records(Machine.run(program, scenario(Input.FULL)), Kind.KEY_SHARED);
  }

  private List<Integer> foundOnRedelivery(String store) {
    Op check =
        code.access(Repetition.READS, new Step.Check(store, false, false, true, "", true), null);
    Op put = code.access(Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.PUT));
    Program program = once(block(check, put));
    return records(again(program, Machine.run(program, scenario(Input.SINGLE))), Kind.FOUND);
  }

  private Map<Durable.Key, Durable.Row> rowsAfter(Fault.Kind kind) {
    Run run =
        Machine.run(
            once(insert), scenario(Input.SINGLE, new Fault(kind, insert.step(), 1, OUTAGE)));
    assertThat(run.end()).isEqualTo(Run.End.THREW);
    return endOf(run).rows();
  }

  private Program once(Op body) {
    return code.main(false, code.poll(), code.forEachRecord(body));
  }

  private static Run again(Program program, Run first) {
    return Machine.run(program, scenario(Input.SINGLE).after(endOf(first)));
  }
}

package dev.eoslint.analyzer.engine.lowering;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.ModelChecker;
import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Memory;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SliceTest {

  private static final Op INPUT = new Op.Local("input");
  private static final Slot FLAG = new Slot("Listener", "flag");
  private static final Op FLAG_FIELD = new Op.Field(new Op.Self(), FLAG, null);
  private static final List<String> OUTAGE = List.of("DataAccessException");

  private final Summaries summaries = new Summaries(Optional.empty());
  private String file = "Listener.java";
  private int line;

  @Test
  void outlinesALargeMapperAndRunsASmallOne() {
    Routine large = large();
    Routine small = routine(library("trim"));
    slice(call(large), call(small));
    assertThat(large.outline()).isNotNull();
    assertThat(small.outline()).isNull();
  }

  @Test
  void keepsEveryCallerOfWorkOfACommitOrOfAHandOff() {
    Op handOff = OpTrees.call(site(), "java.util.concurrent.Executor", "execute", INPUT, List.of());
    for (Op kept : List.of(write("orders"), step(Step.Client.ACKNOWLEDGE), handOff)) {
      Routine outer = large(call(large(kept)));
      slice(call(outer));
      assertThat(outer.outline()).as("around %s", kept).isNull();
    }
  }

  @Test
  void keepsCodeThatReadsAFieldWhichOutlivesTheRecord() {
    Routine reader = large(FLAG_FIELD);
    slice(call(reader));
    assertThat(reader.outline()).isNull();
  }

  @Test
  void keepsAReadOnlyIfTheProgramWritesItsStore() {
    Routine guard = large(read("orders"));
    Routine lookup = large(read("prices"));
    slice(call(guard), call(lookup), write("orders"));
    assertThat(guard.outline()).isNull();
    assertThat(lookup.outline()).isNotNull();
  }

  @Test
  void keepsAHandlerThatEndsTheFailureOfARead() {
    Routine lookup = large(attempt(read("prices"), "DataAccessException", Op.NOTHING));
    slice(call(lookup));
    assertThat(lookup.outline()).isNull();
  }

  @Test
  void anOutlineFailsWithTheExceptionToWhichItsRoutineTranslates() {
    Routine lookup =
        large(attempt(read("prices"), "DataAccessException", raise("NoPriceException")));
    Op.Try listener = attempt(block(call(lookup), write("orders")), "NoPriceException", Op.NOTHING);
    Result result = search(listener);
    assertThat(lookup.outline()).isNotNull();
    assertThat(swallowing(result)).containsExactly(listener.handlers().get(0).site());
  }

  @Test
  void reachesWorkInAHandlerThatOnlyTheThrowOfAnOutlinedRoutineLeadsTo() {
    Routine lookup = large(when(read("prices"), raise("NoPriceException")));
    Op.Call parked = write("parked");
    Result result = search(attempt(call(lookup), "NoPriceException", parked));
    assertThat(lookup.outline()).isNotNull();
    assertThat(result.reached()).contains(parked.step());
  }

  @Test
  void runsAnOutlinedRoutineThatIsGivenABuffer() {
    Routine filler =
        large(OpTrees.call(site(), "java.util.List", "add", INPUT, List.of(new Op.Constant("x"))));
    Op list = new Op.Local("list");
    Op.Call write = write("orders");
    Result result =
        search(
            new Op.Assign(
                site(),
                list,
                OpTrees.call(site(), "java.util.ArrayList", "<init>", null, List.of()),
                false),
            new Op.Invoke(site(), new Op.Self(), List.of(list), List.of(filler)),
            new Op.Each(site(), "each", list, write));
    assertThat(filler.outline()).isNotNull();
    assertThat(result.reached()).contains(write.step());
  }

  @Test
  void searchesPastAGeneratedParser() {
    file = "Grammar.java";
    Routine rule = routine(guessed());
    for (int level = 0; level < 40; level++) {
      rule =
          routine(
              attempt(block(guessed(), call(rule), call(rule)), "RecognitionException", guessed()));
    }
    file = "Listener.java";
    Op.Call write = write("orders");
    Op.Try listener = attempt(block(call(rule), write), "Exception", Op.NOTHING);
    Result result = search(listener);
    assertThat(result.complete()).isTrue();
    assertThat(result.reached()).contains(write.step());
    assertThat(swallowing(result)).containsExactly(listener.handlers().get(0).site());
  }

  @Test
  void keepsAFewInheritedCalls() {
    Routine service = large(guessed(), guessed());
    slice(call(service));
    assertThat(service.outline()).isNull();
  }

  @Test
  void keepsAnyNumberOfUnknownCallsOnCollaborators() {
    Step.Action unseen = new Step.Unseen(false, OUTAGE, List.of());
    Routine service =
        large(IntStream.range(0, 50).mapToObj(index -> step(INPUT, unseen)).toArray(Op[]::new));
    slice(call(service));
    assertThat(service.outline()).isNull();
  }

  @Test
  void deliversMoreRecordsToAListenerThatSetsAFlag() {
    Op.Call later = write("orders");
    Result result =
        search(
            when(FLAG_FIELD, later),
            new Op.Assign(site(), FLAG_FIELD, new Op.Constant(true), false));
    assertThat(result.reached()).contains(later.step());
  }

  private static List<Site> swallowing(Result result) {
    return result.violations().stream()
        .filter(each -> each.cause() == Violation.Cause.SWALLOWED)
        .map(Violation::site)
        .distinct()
        .toList();
  }

  private Code slice(Op... body) {
    List<Routine> roots = List.of(routine(body));
    Map<Slot, Memory> memory =
        Map.of(FLAG, new Memory(new Op.Constant(false), Memory.Sharing.NONE));
    assertThat(Slice.apply(roots, summaries, memory.keySet())).isPositive();
    return new Code(roots, memory, false, Set.of());
  }

  private Result search(Op... body) {
    Container container =
        new Container(
            site(),
            Container.Commit.ON_RETURN,
            /* transactional= */ false,
            /* batch= */ false,
            /* awaitsResult= */ false,
            /* ordersAcknowledgments= */ false,
            new Container.Failure(site(), true, Container.Outcome.REDELIVERED, false),
            Container.Signature.PLAIN,
            Optional.empty());
    return ModelChecker.check(
        new Program(slice(body), Optional.of(container), false, 500, step -> false));
  }

  private Routine large(Op... body) {
    List<Op> parts = new ArrayList<>(List.of(body));
    IntStream.range(0, 40).forEach(index -> parts.add(library("getField" + index)));
    return routine(OpTrees.block(parts));
  }

  private Routine routine(Op... body) {
    Routine routine = new Routine(site(), "Listener", "method" + line, List.of("input"), false);
    summaries.define(routine, block(body), List.of());
    return routine;
  }

  private static Op block(Op... parts) {
    return OpTrees.block(List.of(parts));
  }

  private Op call(Routine routine) {
    return new Op.Invoke(site(), new Op.Self(), List.of(INPUT), List.of(routine));
  }

  private Op library(String method) {
    return OpTrees.call(site(), "", method, INPUT, List.of());
  }

  private Op when(Op condition, Op then) {
    return new Op.If(new Branch(site(), null, false, false, false), condition, then, Op.NOTHING);
  }

  private Op raise(String type) {
    return new Op.Throw(site(), OpTrees.call(site(), type, "<init>", null, List.of()));
  }

  private Op.Try attempt(Op body, String type, Op handler) {
    return new Op.Try(
        body, List.of(new Op.Catch(site(), List.of(type), "e", handler, false)), Op.NOTHING);
  }

  private Op read(String store) {
    Step.Check check = new Step.Check(store, false, false, true, "", false);
    return step(
        new Step.Access("the query", Step.Repetition.READS, true, "", OUTAGE, false, check, null));
  }

  private Op.Call write(String store) {
    Step.Write write = new Step.Write(store, Step.Change.PUT);
    return step(
        new Step.Access(
            "the write", Step.Repetition.ABSORBED, true, "", OUTAGE, false, null, write));
  }

  private Op guessed() {
    return step(new Step.Unseen(false, List.of("RuntimeException"), List.of()));
  }

  private Op.Call step(Step.Action action) {
    return step(new Op.Self(), action);
  }

  private Op.Call step(Op receiver, Step.Action action) {
    Site site = site();
    Step step = new Step(site, List.of(), "step", false, action);
    return new Op.Call(
        site, "", "step", receiver, List.of(INPUT), step, List.of(), false, List.of());
  }

  private Site site() {
    line++;
    return new Site(file, line, 1, line, 2);
  }
}

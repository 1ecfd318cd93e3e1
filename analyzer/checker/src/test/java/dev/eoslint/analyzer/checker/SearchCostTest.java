package dev.eoslint.analyzer.checker;

import static dev.eoslint.analyzer.checker.TestProgram.OUTAGE;
import static dev.eoslint.analyzer.checker.TestProgram.RECORD;
import static dev.eoslint.analyzer.checker.TestProgram.block;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.machine.BranchChoices;
import dev.eoslint.analyzer.checker.machine.Choice;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.machine.Scenario;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.program.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The shortcuts of the search: the nodes that they save, and the results that they keep. */
final class SearchCostTest {
  private static final int ALL_CLASSES = 3;
  private static final int NO_CLASSES = Integer.MAX_VALUE;
  private static final Op.Local FLAG = new Op.Local("flag");

  private final TestProgram code = new TestProgram();

  @Test
  void tenTimesTheWritesCostAtMostTenTimesTheNodes() {
    Program few = code.listener(writes(10));
    Program many = code.listener(writes(100));

    assertThat(nodes(many, ALL_CLASSES)).isLessThanOrEqualTo(10 * nodes(few, ALL_CLASSES));
    assertThat(nodes(many, NO_CLASSES)).isGreaterThan(50 * nodes(few, NO_CLASSES));
  }

  @Test
  void eachOfManyHandlersIsJudgedAtACostThatHardlyGrows() {
    Program many = bus(200);

    assertThat(ModelChecker.check(many).violations())
        .filteredOn(each -> each.cause() == Violation.Cause.REDELIVERED)
        .hasSize(200);
    assertThat(nodes(many, ALL_CLASSES)).isLessThan(15 * nodes(bus(20), ALL_CLASSES));
    ScenarioRunner runner = new ScenarioRunner(many, true);
    Run usual = runner.run(runner.scenario(BranchChoices.USUAL));
    Choice first = usual.choices().iterator().next();
    assertThat(runner.run(runner.scenario(BranchChoices.USUAL.against(first))).choices())
        .hasSizeLessThan(16);
  }

  @Test
  void aSearchThatRunsOutOfBudgetLeavesItsRetryOpen() {
    Op work =
        block(
            seen(),
            code.access(Step.Repetition.ABSORBED, null, new Step.Write("inbox", Step.Change.PUT)),
            code.send(Step.Binding.THREAD, Step.Completion.FUTURE));
    Op endless =
        new Op.Block(Collections.nCopies(2_000, new Op.Block(Collections.nCopies(2_000, FLAG))));

    assertThat(ModelChecker.check(code.transactionalListener(work)).openRetries()).isEmpty();
    assertThat(ModelChecker.check(code.transactionalListener(work, endless)).openRetries())
        .hasSize(1);
  }

  @Test
  void aFlagThatIsOnlySetAroundOneWriteGivesItAClassOfItsOwn() {
    Op work = block(set(false), writes(5), set(true), writes(1), set(false), writes(5));
    Op unlessFlagged = code.when(FLAG, Op.NOTHING, rethrow());

    assertThat(
            ModelChecker.check(code.listener(code.attempt(work, OUTAGE, unlessFlagged)))
                .violations())
        .extracting(Violation::cause)
        .containsOnly(Violation.Cause.SWALLOWED);
  }

  @Test
  void classesOfFaultsKeepTheResultsOfRandomListeners() {
    int shortened = 0;
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      Program program =
          code.listener(
              Container.Commit.ON_RETURN,
              anyOf(Container.Outcome.values(), random),
              set(false),
              randomBlock(random, 2));
      ScenarioRunner some = new ScenarioRunner(program, true);
      ScenarioRunner all = new ScenarioRunner(program, true);

      Result shortcut = new ModelChecker(some, ALL_CLASSES).search();
      Result full = new ModelChecker(all, NO_CLASSES).search();

      // With the nodes that it saves, a search may try more combinations and find more.
      assertThat(causesOf(shortcut)).as("seed %d", seed).containsAll(causesOf(full));
      assertThat(shortcut)
          .as("seed %d", seed)
          .returns(full.examined(), Result::examined)
          .returns(full.guards(), Result::guards)
          .returns(full.noticed(), Result::noticed);
      shortened += some.work() < all.work() ? 1 : 0;
    }
    assertThat(shortened).isGreaterThan(75);
  }

  @Test
  void theBranchesOfAHandlerStayWithinTheBudget() {
    Op costly = new Op.Block(Collections.nCopies(100_000, RECORD));
    Op branches = new Op.Block(IntStream.range(0, 100).mapToObj(this::branch).toList());
    ScenarioRunner runner =
        new ScenarioRunner(
            code.listener(costly, code.attempt(writes(1), OUTAGE, branches, rethrow())), true);

    assertThat(new ModelChecker(runner, NO_CLASSES).search().complete()).isFalse();
    assertThat(runner.work()).isLessThan(ScenarioRunner.MOST_NODES + 1_000_000);
  }

  @Test
  void aSearchEndsIfItsUsualRunIsCutOff() {
    ScenarioRunner runner =
        new ScenarioRunner(
            code.listener(writes(30), new Op.Block(Collections.nCopies(500_000, RECORD))), true);
    assertThat(new ModelChecker(runner, NO_CLASSES).search().complete()).isFalse();
    assertThat(runner.work()).isLessThan(ScenarioRunner.MOST_NODES / 3);
  }

  @Test
  void walksOverLargeObjectsCountAgainstTheBudget() {
    Routine constructor = new Routine(code.site(), "Wide", "<init>", List.of(), false);
    constructor.define(
        new Op.Block(
            IntStream.range(0, 2_000)
                .<Op>mapToObj(index ->
                    new Op.Assign(
                        code.site(),
                        new Op.Field(new Op.Self(), new Slot("Wide", "f" + index), null),
                        RECORD,
                        false))
                .toList()),
        List.of(),
        false,
        false);
    Op create =
        new Op.Assign(
            code.site(),
            FLAG,
            new Op.New(code.site(), List.of("Wide"), List.of(), constructor, false),
            false);
    Op walks = new Op.Block(Collections.nCopies(500, new Op.Unknown("hash", List.of(FLAG))));
    ScenarioRunner runner = new ScenarioRunner(code.listener(create, walks, writes(30)), true);
    assertThat(new ModelChecker(runner, NO_CLASSES).search().complete()).isFalse();
    assertThat(runner.work()).isLessThan(ScenarioRunner.MOST_NODES / 10);
  }

  @Test
  void aRecursionThatOnlyComputesDoesNotUseUpTheBudget() {
    List<Routine> visitors =
        Stream.generate(() -> new Routine(code.site(), "Diff", "visit", List.of(), false))
            .limit(6)
            .toList();
    List<Op> calls =
        visitors.stream()
            .<Op>map(each -> new Op.Invoke(code.site(), new Op.Self(), List.of(), List.of(each)))
            .toList();
    visitors.forEach(each -> each.define(new Op.Block(calls), List.of(), false, false));
    assertThat(nodes(code.listener(calls.get(0), writes(1)), NO_CLASSES)).isLessThan(100_000);
  }

  @Test
  void routesShareARunUnlessItAsksTheirCondition() {
    ScenarioRunner runner = new ScenarioRunner(code.listener(branch(0)), true);
    Scenario usual = runner.scenario(BranchChoices.USUAL);
    Run run = runner.run(usual);
    Choice asked = run.choices().iterator().next();
    Choice other = new Choice(asked.symbol() + 1, asked.kind(), code.site(), true);

    assertThat(runner.run(usual.with(usual.route().against(other)))).isSameAs(run);
    assertThat(runner.run(usual.with(usual.route().against(asked))).choices())
        .extracting(Choice::taken)
        .containsExactly(!asked.taken());
  }

  /** Returns a listener that calls one of so many handlers, each with a write that adds up. */
  private Program bus(int handlers) {
    List<Routine> targets = new ArrayList<>();
    for (int number = 0; number < handlers; number++) {
      Routine handler =
          new Routine(code.site(), "Handler" + number, "handle", List.of("record"), false);
      handler.define(code.write(Step.Repetition.ADDS), List.of(), true, false);
      targets.add(handler);
    }
    return code.listener(
        new Op.Invoke(code.site(), new Op.Unknown("handler", List.of()), List.of(RECORD), targets));
  }

  private static long nodes(Program program, int smallestClass) {
    ScenarioRunner runner = new ScenarioRunner(program, true);
    assertThat(new ModelChecker(runner, smallestClass).search().complete()).isTrue();
    return runner.work();
  }

  /** Leaves out the counterexamples, for which any run with the harm will do. */
  private static List<String> causesOf(Result result) {
    return result.violations().stream()
        .map(it -> it.cause() + " at " + it.site() + " of " + it.step().site() + it.doubt())
        .toList();
  }

  private Op randomBlock(Random random, int depth) {
    return new Op.Block(
        Stream.generate(() -> randomStatement(random, depth))
            .limit(1L + random.nextInt(4))
            .toList());
  }

  private Op randomStatement(Random random, int depth) {
    return switch (random.nextInt(depth == 0 ? 7 : 12)) {
      case 0, 1 -> writes(3);
      case 2 -> code.write(Step.Repetition.ADDS);
      case 3 -> set(random.nextBoolean());
      case 4 -> code.send(Step.Binding.NONE, Step.Completion.BLOCKING);
      case 5, 6 ->
          code.access(
              Step.Repetition.ABSORBED,
              null,
              new Step.Write("inbox", anyOf(Step.Change.values(), random)));
      case 7 -> code.when(seen(), Op.NOTHING, randomBlock(random, depth - 1));
      case 8 -> code.attempt(randomBlock(random, depth - 1), OUTAGE, randomStatement(random, 0));
      case 9, 10 ->
          code.attempt(
              randomBlock(random, depth - 1),
              OUTAGE,
              code.when(random.nextBoolean() ? FLAG : seen(), Op.NOTHING, rethrow()));
      default -> {
        Op retried = randomBlock(random, depth - 1);
        yield code.attempt(retried, OUTAGE, retried);
      }
    };
  }

  private Op seen() {
    return code.access(
        Step.Repetition.READS, new Step.Check("inbox", false, false, true, "", true), null);
  }

  private Op writes(int count) {
    return new Op.Block(
        Stream.<Op>generate(() -> code.write(Step.Repetition.ABSORBED)).limit(count).toList());
  }

  private Op branch(int number) {
    return code.when(new Op.Unknown("setting " + number, List.of()), Op.NOTHING, Op.NOTHING);
  }

  private Op set(boolean value) {
    return new Op.Assign(code.site(), FLAG, new Op.Constant(value), false);
  }

  private Op rethrow() {
    return new Op.Throw(code.site(), new Op.Local("e"));
  }

  private static <T> T anyOf(T[] options, Random random) {
    return options[random.nextInt(options.length)];
  }
}

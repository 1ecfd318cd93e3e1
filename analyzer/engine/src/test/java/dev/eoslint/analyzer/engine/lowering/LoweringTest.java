package dev.eoslint.analyzer.engine.lowering;

import static dev.eoslint.analyzer.checker.TestProgram.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.checker.machine.Input;
import dev.eoslint.analyzer.checker.machine.Machine;
import dev.eoslint.analyzer.checker.machine.RunEvent.Kind;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Code;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Program;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Repetition;
import dev.eoslint.analyzer.engine.ProbedCode;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The program that is made of Java code does what the code does. */
final class LoweringTest {
  @TempDir private Path root;

  /** The steps of the code are its calls of {@code see}, each named by its text. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          for (int i = 0; i < 2; i++) see(1); see(2); | 1 1 2
          int i = 5; do { see(1); } while (i < 2); | 1
          int i = 5; while (i < 2) see(1); see(2); | 2
          for (int i = 0; i < 3; i++) { if (i == 1) continue; see(1); } | 1 1
          for (int i = 0; i < 3; i++) { if (i == 1) break; see(1); } see(2); | 1 2
          out: for (int i = 0; i < 2; i++) { while (true) { see(1); continue out; } } | 1 1
          out: for (int i = 0; i < 2; i++) { while (true) { see(1); break out; } } see(2); | 1 2
          for (String each : List.of("a", "b")) see(1); | 1 1
          int i = 1; switch (i) { case 0: see(0); case 1: see(1); case 2: see(2); break; default: see(3); } | 1 2
          int i = 1; switch (i) { default -> see(0); case 1 -> see(1); case 2 -> see(2); } | 1
          int i = 7; switch (i) { default -> see(0); case 1, 2 -> see(1); } | 0
          try { see(1); return; } finally { see(2); } | 1 2
          try { throw new IOException(); } catch (RuntimeException e) { see(1); } catch (IOException e) { see(2); } | 2
          try (Gate a = new Gate()) { see(1); throw new IOException(); } catch (IOException e) { see(2); } | 1 close 2
          Runnable later = () -> see(1); see(2); later.run(); | 2 1
          Runnable task = new Runnable() { public void run() { see(1); } }; see(2); task.run(); | 2 1
          """)
  void stepsRunInTheOrderOfTheCode(String statements, String expected) {
    Program program = new Program(lower(statements), Optional.empty(), false, 500, step -> true);

    assertThat(Machine.run(program, scenario(Input.SINGLE)).events())
        .filteredOn(event -> event.kind() == Kind.DONE)
        .extracting(event -> event.step().name())
        .containsExactly(expected.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          if (args.length > 0) see(1); | true | false
          if (args.length > 0) {} else see(1); | false | false
          if (args.length > 0) return; see(1); | false | false
          if (args.length > 0) { see(1); see(2); return; } see(3); | true | false
          if (args.length > 0) throw new IOException(); else see(1); | false | false
          int size = 0; if (args.length > 0) size = 1; see(1); | true | true
          """)
  void theUsualArmHasTheWorkAndAQuietBranchHasNone(
      String statements, boolean usual, boolean quiet) {
    assertThat(branchOf(statements)).returns(usual, Branch::usual).returns(quiet, Branch::quiet);
  }

  @Test
  void aBranchHasTheOutcomeThatTheInterpreterHasDecided() {
    assertThat(branchOf("boolean on = false; if (on) see(1);").decided()).isFalse();
    assertThat(branchOf("if (args.length > 0) see(1);").decided()).isNull();
  }

  private Branch branchOf(String statements) {
    return OpTrees.reachable(lower(statements).roots()).values().stream()
        .flatMap(List::stream)
        .filter(Op.If.class::isInstance)
        .map(op -> ((Op.If) op).branch())
        .findFirst()
        .orElseThrow();
  }

  private Code lower(String statements) {
    Recording recording = new Recording();
    ProbedCode.in(root).withMain(statements).recordedIn(recording).run();
    return Lowering.lower(recording, recording.roots().subList(0, 1), new Sightings(statements));
  }

  /** Marks the calls of {@code see} in a main method of one line, and the close of a resource. */
  private record Sightings(String statements) implements StepClassifier {
    private static final int FIRST_COLUMN = 5;

    @Override
    public Optional<Step> stepAt(Site site, List<CallStep> path) {
      String call =
          statements.substring(site.startColumn() - FIRST_COLUMN, site.endColumn() - FIRST_COLUMN);
      return call.startsWith("see(")
          ? step(site, call.substring("see(".length(), call.length() - 1))
          : Optional.empty();
    }

    @Override
    public Optional<Step> closeOf(Site site, List<CallStep> path, String type) {
      return step(site, "close");
    }

    private static Optional<Step> step(Site site, String name) {
      Step.Action write =
          new Step.Access("the call", Repetition.ADDS, false, "", List.of(), false, null, null);
      return Optional.of(new Step(site, List.of(), name, false, write));
    }

    @Override
    public List<AroundAdvice> around(
        MethodSymbol method, Frame frame, Function<MethodSymbol, Routine> lower) {
      return List.of();
    }

    @Override
    public List<AroundAdvice> within(Site call, List<Frame.EnclosingScope> added) {
      return List.of();
    }

    @Override
    public Optional<Site> pollLoop() {
      return Optional.empty();
    }

    @Override
    public boolean isOtherPipeline(Site loop) {
      return false;
    }
  }
}

package dev.eoslint.differential.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.differential.protocol.Scenario.Input;
import dev.eoslint.differential.protocol.Violation.Kind;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runs tell slips from correct code, whatever eoslint says about either. */
final class RunnerTest {
  private static final int PROGRAMS = 20;

  @Test
  void programsWithoutASlipNeitherBreakNorOverlap() throws Exception {
    check(program -> program.slip().equals(Program.NO_SLIP), false);
  }

  @Test
  void threadsThatShareOneProducerWithoutAGuardOverlap() throws Exception {
    check(
        program ->
            Program.faultOf(program.slip()).equals("unsynchronized")
                && program.styles().contains("holder:final-field"),
        true);
  }

  private static void check(Predicate<Program> wanted, boolean overlaps) throws Exception {
    List<Program> programs =
        Stream.generate(new Generator(1)::next).filter(wanted).limit(PROGRAMS).toList();
    Compilation compilation = new Compilation(programs);
    for (Program program : programs) {
      Runner runner = new Runner(program, compilation);
      Set<Violation> violations = runner.violationsFrom(Scenario.of(Input.SMALL, false));

      assertThat(runner.breakOfEveryRun()).as("%s", program).isEmpty();
      assertThat(violations.stream().anyMatch(each -> each.kind() == Kind.OVERLAP))
          .as("an overlap in %s", program)
          .isEqualTo(overlaps);
    }
  }
}

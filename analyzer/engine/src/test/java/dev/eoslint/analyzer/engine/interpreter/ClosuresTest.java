package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.Probe;
import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClosuresTest {

  @TempDir private Path root;

  private List<String> seen(String statements) {
    return ProbedCode.seenIn(root, statements);
  }

  private Probe run(String statements) {
    return ProbedCode.in(root).withMain(statements).run();
  }

  @Test
  void whatRunsAtOnceHasRunBehindTheCall() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                now(() -> gate.open());
                see(gate);
                """))
        .containsExactly("open");
  }

  @Test
  void whatMayRunHasPerhapsRunBehindTheCall() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                maybe(() -> gate.open());
                see(gate);
                """))
        .containsExactly("open|shut");
  }

  @Test
  void whatRunsOftenMeetsWhatItLeft() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                often(() -> {
                  see(gate);
                  gate.open();
                });
                see(gate);
                """))
        .containsExactly("shut", "open", "open|shut");
  }

  @Test
  void whatRunsElsewhereChangesNothingHere() {
    Probe probe =
        run(
            """
            Gate gate = new Gate();
            later(() -> {
              gate.open();
              see(gate);
            });
            see(gate);
            """);

    assertThat(probe.values()).containsExactly("open", "shut");
    assertThat(probe.facts()).extracting(Probe.Sighting::detachments).containsExactly(1, 0);
  }

  @Test
  void exceptionsOfWhatRunsAtOnceAreCaughtAroundTheCall() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                try {
                  now(() -> gate.open());
                } catch (JammedException jammed) {
                  look(gate);
                }
                """))
        .containsExactly("jammed");
  }

  @Test
  void exceptionsOfWhatRunsElsewhereAreNotCaughtHere() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                try {
                  later(() -> gate.open());
                } catch (JammedException jammed) {
                  look(gate);
                }
                """))
        .containsExactly("unseen");
  }

  @Test
  void anExceptionThatAClosureAlwaysThrowsEndsThePath() {
    assertThat(
            seen(
                """
                try {
                  now(() -> {
                    throw new IOException("closed");
                  });
                  see("never");
                } catch (IOException failure) {
                  see("caught");
                }
                """))
        .containsExactly("caught");
  }

  @Test
  void theVariablesAroundTheCallAreThereAgainInTheHandler() {
    assertThat(
            seen(
                """
                String name = "outer";
                try {
                  now(() -> {
                    String name2 = "inner";
                    prepare();
                  });
                } catch (Exception failure) {
                  look(name);
                }
                """))
        .containsExactly("outer");
  }

  @Test
  void aTaskEndsOnItsOwnThread() {
    assertThat(
            run("""
            Gate gate = new Gate();
            later(() -> {
              gate.open();
              prepare();
              gate.close();
            });
            see(gate);
            """)
                .gates()
                .ends())
        .containsExactlyInAnyOrder("1:open by java.lang.RuntimeException", "1:closed", "shut");
  }

  @Test
  void anExecutionEndsInTheStateThatItLeaves() {
    assertThat(
            run("""
            Gate gate = new Gate();
            gate.open();
            see(gate);
            gate.shut();
            """)
                .gates()
                .ends())
        .containsExactlyInAnyOrder("open by java.lang.RuntimeException", "shut");
  }

  @Test
  void exceptionsThatLeaveNothingUnfinishedAreNotTold() {
    assertThat(
            run("""
            Gate gate = new Gate();
            see(gate);
            gate.open();
            """)
                .gates()
                .ends())
        .containsExactly("open");
  }

  @Test
  void anExecutionThatOnlyThrowsDoesNotEndNormally() {
    assertThat(
            run("""
            Gate gate = new Gate();
            gate.open();
            see(gate);
            throw new IllegalStateException("stuck");
            """)
                .gates()
                .ends())
        .contains("open by java.lang.IllegalStateException")
        .doesNotContain("open");
  }

  @Test
  void aTaskRunsOnceIfItsExecutorIsOneThreadOrUnknown() {
    Probe probe =
        run(
            """
            java.util.concurrent.Executor pool = lookUp();
            if (args.length > 0) {
              pool = java.util.concurrent.Executors.newSingleThreadExecutor();
            }
            for (String each : args) {
              pool.execute(() -> see("task"));
            }
            """);

    assertThat(probe.facts()).extracting(Probe.Sighting::repeatedElsewhere).containsExactly(true);
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Flags that are kept in atomic booleans. */
final class AtomicFlagsTest {

  @TempDir private Path root;

  private List<String> seen(String statements) {
    return ProbedCode.seenIn(root, statements);
  }

  @Test
  void anAtomicBooleanTellsWhichWayTheCodeCame() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                AtomicBoolean opened = new AtomicBoolean();
                opened.set(false);
                if (args.length > 0) {
                  gate.open();
                  opened.set(true);
                }
                if (opened.get()) {
                  see(gate);
                } else {
                  see(gate);
                }
                """))
        .containsExactly("open", "shut");
  }

  @Test
  void aClosureMaySetAnAtomicBoolean() {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                AtomicBoolean opened = new AtomicBoolean();
                opened.set(false);
                later(() -> opened.set(true));
                if (opened.get()) {
                  see("opened");
                } else {
                  see("not yet");
                }
                """))
        .containsExactly("opened", "not yet");
  }

  @Test
  void aMethodMaySetAnAtomicBooleanThatItIsGiven() {
    assertThat(
            seen(
                """
                AtomicBoolean opened = new AtomicBoolean();
                opened.set(false);
                prepare(opened);
                if (opened.get()) {
                  see("opened");
                } else {
                  see("not yet");
                }
                """))
        .containsExactly("opened", "not yet");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "opened.compareAndSet(true, false)",
        "opened.getAndSet(false)",
        "!opened.compareAndSet(false, true)"
      })
  void aSwapTellsWhatTheFlagWas(String test) {
    assertThat(
            seen(
                """
                Gate gate = new Gate();
                AtomicBoolean opened = new AtomicBoolean();
                opened.set(false);
                if (args.length > 0) {
                  gate.open();
                  opened.set(true);
                }
                if (TEST) {
                  see(gate);
                } else {
                  see(gate);
                }
                """
                    .replace("TEST", test)))
        .containsExactly("open", "shut");
  }
}

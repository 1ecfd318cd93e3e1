package dev.eoslint.analyzer.engine.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientCallersTest {

  private static final String CODE =
      """
      import static Bell.knock;
      import gate.Gate;
      import java.util.function.Consumer;

      class Main {
        private Porter porter;
        private Staff staff;
        private Cook cook;
        private java.util.List<Porter> porters;
        private Consumer<String> listener;

        void asked() { %s }
        void direct() { see(1); }
        Porter anyone() { return null; }
      }
      interface Staff { void work(); }
      class Porter implements Staff, Runnable {
        Gate gate;
        public void work() { gate.open(); }
        public void run() { work(); }
      }
      class Bell { static void knock() { see(2); } }
      class Cook { void work() {} }
      class Lodge { final Object gate = new Gate(); }
      class Hut { { new Gate(); } }
      class Wicket extends Gate { void swing() {} }
      """;

  @TempDir private Path root;

  private boolean leads(String statements) {
    RelevanceFilter words =
        new RelevanceFilter(List.of("see", "Gate", "Consumer"), List.of("gate.width"));
    return ProbedCode.in(root)
        .with(CODE.replace("%s", statements))
        .read(project ->
            EntryPoints.of(project, words, file -> true)
                .callers()
                .contains(project.type("Main").orElseThrow().methods("asked", 0).get(0)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Gate gate = null;",
        "direct();",
        "later(this::direct);",
        "porter.work();",
        "this.staff.work();",
        "unknown().work();",
        "unknown().gate.open();",
        "porters.forEach(pool::submit);",
        "new Lodge();",
        "new Hut();",
        "knock();",
        "later(Lodge::new);",
        "new Wicket().swing();",
        "put(\"gate.width\", 2);"
      })
  void leadsToAClient(String statements) {
    assertThat(leads(statements)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "cook.work();",
        "Cook porter = null; porter.work();",
        "new Cook().work();",
        "listener.accept(null);",
        "asked();"
      })
  void leadsElsewhere(String statements) {
    assertThat(leads(statements)).isFalse();
  }
}

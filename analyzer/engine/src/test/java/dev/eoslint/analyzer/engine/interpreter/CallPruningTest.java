package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CallPruningTest {

  private static final String HELPERS =
      """
      package sample;

      class Helpers {
        enum Mode { OLD, NEW }
        static final java.util.Map<String, String> SHARED = new java.util.HashMap<>();
        Mode mode = Mode.OLD;
        void load() { lengthy(); mode = Mode.NEW; SHARED.put("a", "new"); }
        Runnable hook;
        String fire() { hook.run(); %s return "fired"; }
        static String brief() { return "brief"; }
        static String lengthy() { %s return "lengthy"; }
        static void fill(java.util.Map<String, String> map) { map.put("a", "new"); endless(); }
        static void endless() { %s }
        static String around(Runnable code) { code.run(); %s return "around"; }
        static java.util.Map<String, String> settings() { lengthy(); return java.util.Map.of("a", "b"); }
      }
      """
          .formatted(
              steps(CallPruning.STEPS),
              steps(CallPruning.STEPS),
              steps(CallPruning.STEPS + CallPruning.MORE_STEPS),
              steps(CallPruning.STEPS));

  @TempDir private Path root;

  private static String steps(int count) {
    return "{}".repeat(count);
  }

  private List<String> seen(String statements) {
    return ProbedCode.in(root).with(HELPERS).withMain(statements).run().values();
  }

  @Test
  void aCallThatHandlesSettingsMayTakeLonger() {
    assertThat(seen("see(Helpers.settings());")).containsExactly("{a=b}");
  }

  @Test
  void longDetoursAreGivenUpAndShortOnesStillFollowed() {
    assertThat(
            seen("String own = \"own\"; see(Helpers.lengthy()); see(Helpers.brief()); see(own);"))
        .containsExactly("?", "brief", "own");
  }

  @Test
  void whatADetourWasGivenIsNotKnownAfterItIsGivenUp() {
    String code = "Map<String, String> map = new HashMap<>(); Helpers.fill(map); see(map);";

    assertThat(seen(code)).containsExactly("{...}");
  }

  @Test
  void nothingIsADetourWhileSomethingIsUnfinished() {
    assertThat(seen("Gate gate = new Gate(); gate.open(); see(Helpers.lengthy());"))
        .containsExactly("lengthy");
  }

  @Test
  void aCallThatComesToAClientIsNoDetour() {
    String main =
        """
        package sample;

        class Main {
          static void use() { see("used"); }
          public static void main(String[] args) {
            Helpers helpers = new Helpers();
            helpers.hook = Main::use;
            see(helpers.fire());
          }
        }
        """;

    assertThat(ProbedCode.seen(root, HELPERS, main)).containsExactly("used", "fired");
  }

  @Test
  void aCallThatGetsCodeIsNoDetour() {
    assertThat(seen("see(Helpers.around(() -> {})); Helpers.around(() -> see(1));"))
        .containsExactly("around", "1");
  }

  @Test
  void fieldsAndStaticMapsAreNotKnownAfterADetourIsGivenUp() {
    String code = "var all = new Helpers(); all.load(); see(all.mode.name()); see(Helpers.SHARED);";

    assertThat(seen(code)).containsExactly("?", "{...}");
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.Probe;
import dev.eoslint.analyzer.engine.ProbedCode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CallSummariesTest {

  /** Makes a method long enough to be summarized. */
  private static final String LONG = "{}".repeat(60);

  @TempDir private Path root;

  private List<String> seen(String statements, String members) {
    return ProbedCode.seenInClass(
        root, "public static void main(String[] args) { %s } %s".formatted(statements, members));
  }

  @Test
  void workGrowsWithTheCodeAndNotWithTheWaysThroughIt() {
    String methods =
        IntStream.range(0, 20)
            .mapToObj(depth ->
                "static void next%d() { %s }"
                    .formatted(depth, "next%d();".formatted(depth + 1).repeat(8)))
            .collect(Collectors.joining());
    Probe probe =
        ProbedCode.in(root)
            .with(
                """
                final class Main {
                  public static void main(String[] args) { next0(); see("end"); }
                  %s
                  static void next20() { see("bottom"); }
                }
                """
                    .formatted(methods))
            .run();

    assertThat(probe.values()).contains("bottom").endsWith("end");
    assertThat(probe.exhausted()).isEmpty();
  }

  @Test
  void eachCallGetsObjectsOfItsOwn() {
    List<String> seen =
        seen(
            "base(); var one = base(); var two = base(); var three = base();"
                + " two.put(\"id\", \"2\"); see(one);\nsee(two);\nsee(three);",
            "static Map<String, String> base() { %s var map = new HashMap<String, String>(); map.put(\"acks\", \"all\"); return map; }"
                .formatted(LONG));

    assertThat(seen).containsExactly("{acks=all}", "{acks=all, id=2}", "{acks=all}");
  }

  @Test
  void aChangeIsMadeToTheArgumentOfEachCall() {
    List<String> seen =
        seen(
            "fill(new HashMap<>()); fill(new HashMap<>()); var last = new HashMap<String, String>(); fill(last); see(last);",
            "static void fill(Map<String, String> map) { %s map.put(\"acks\", \"all\"); }"
                .formatted(LONG));

    assertThat(seen).containsExactly("{acks=all}");
  }

  @Test
  void otherArgumentsGiveOtherResults() {
    String calls =
        IntStream.range(0, 8)
            .mapToObj("see(named(\"%d\"));"::formatted)
            .collect(Collectors.joining());

    assertThat(
            seen(calls, "static String named(String id) { %s return \"t\" + id; }".formatted(LONG)))
        .containsExactly("t0", "t1", "t2", "t3", "t4", "t5", "t6", "t7");
  }

  @Test
  void aBranchThatEarlierArgumentsHaveSwitchedOffIsRun() {
    String calls =
        IntStream.range(0, 8).mapToObj("step(\"%d\");"::formatted).collect(Collectors.joining());

    assertThat(
            seen(
                calls,
                "static void step(String name) { %s if (name.equals(\"7\")) { see(name); } }"
                    .formatted(LONG)))
        .containsExactly("7");
  }

  @Test
  void theExceptionsOfACallAreThrownEachTime() {
    String attempt =
        "try { fail(); see(\"went on\"); } catch (IllegalStateException e) { see(%d); }\n";
    String calls = IntStream.range(0, 4).mapToObj(attempt::formatted).collect(Collectors.joining());

    assertThat(
            seen(
                calls,
                "static void fail() { %s throw new IllegalStateException(); }".formatted(LONG)))
        .containsExactly("0", "1", "2", "3");
  }

  @Test
  void aBeanIsInItsFirstStateForEachEntryPoint() {
    String service =
        """
        final class Service {
          private final java.util.Map<String, String> settings = new java.util.HashMap<>();
          Service() { settings.put("acks", "all"); }
          public void first() { Helper.change(settings); see(settings); }
          public void second() { see(settings); }
        }
        """;
    String helper =
        "final class Helper { static void change(java.util.Map<String, String> map) { map.put(\"id\", \"1\"); } }";

    assertThat(ProbedCode.seen(root, service, helper))
        .containsExactly("{acks=all, id=1}", "{acks=all}");
  }

  @Test
  void aCatchBlockSkipsAMethodWhoseLongCallsHaveAddedUp() {
    List<String> seen =
        seen(
            """
            Gate gate = new Gate();
            gate.open();
            stop("first");
            try { work(); } catch (Exception e) { stop("second"); }
            try { work(); } catch (Exception e) { stop("third"); }
            new Gate().open();
            stop("fourth");
            """,
            "static void stop(String turn) { look(turn); %s }".formatted("{}".repeat(11_000)));

    assertThat(seen).containsExactly("first", "second", "fourth");
  }
}

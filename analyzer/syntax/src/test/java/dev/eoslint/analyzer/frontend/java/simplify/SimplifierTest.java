package dev.eoslint.analyzer.frontend.java.simplify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SimplifierTest {
  private static final String HELPERS =
      """
      private static void timed(String name, Runnable step) {
        long start = System.nanoTime();
        try { step.run(); } finally { LOG.debug(name, System.nanoTime() - start); }
      }
      private static <T> T measured(Supplier<T> step) {
        T result = step.get();
        LOG.info("done");
        return result;
      }
      private static void quietly(Runnable step) {
        try { step.run(); } catch (RuntimeException e) { LOG.warn("failed", e); }
      }
      private static void twice(Runnable step) { step.run(); step.run(); }
      private synchronized void locked(Runnable step) { step.run(); }
      protected void overridable(Runnable step) { step.run(); }
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "timed(name, () -> save(order));| save(order);",
        "timed(name, () -> { save(order); send(); });| { save(order); send(); }",
        "use(measured(() -> load(order)));| use(load(order));",
        "Order x = load(); Supplier<Order> s = () -> x; save(s.get());| Order s = load(); save(s);",
        "Supplier<Order> s = () -> order; save(s.get());| Order s = order; save(s);",
        "Supplier<Supplier<Order>> s = () -> order; s.get().get();| Supplier<Order> s = order; s.get();",
        "boolean done = a() && b(); if (!done) save();| if (!(a() && b())) save();"
      })
  void anIndirectionThatChangesNothingIsUndone(String written, String simple) {
    assertThat(shapeOf(Simplifier.simplified(parse(written)))).isEqualTo(shapeOf(parse(simple)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quietly(() -> save(order));",
        "twice(() -> save(order));",
        "locked(() -> save(order));",
        "overridable(() -> save(order));",
        "timed(next(), () -> save(order));",
        "timed(name, () -> { if (a()) return; save(order); });",
        "Supplier<Order> s = () -> load(); save(s.get());",
        "Supplier<Order> s = () -> field; save(s.get());",
        "Supplier<Order> s = () -> order; register(s); save(s.get());",
        "Supplier<Order> s = () -> order; new Thread() { public void run() { s.get(); } };",
        "boolean done = a(); if (done) save(); use(done);",
        "boolean done = a(); b(); if (done) save();"
      })
  void anyOtherStays(String written) {
    assertThat(shapeOf(Simplifier.simplified(parse(written)))).isEqualTo(shapeOf(parse(written)));
  }

  @Test
  void aTestHoldsTheConditionThatHasMovedIntoIt() {
    Statement.If test =
        TreeWalk.find(
                Statement.If.class,
                sample(Simplifier.simplified(parse("boolean done = a();\nif (!done) save();"))))
            .findFirst()
            .orElseThrow();

    assertThat(test.site().contains(test.condition().site())).isTrue();
  }

  private static JavaFile parse(String statements) {
    return new JavaFileParser().parse(text(statements)).file();
  }

  private static SourceText text(String statements) {
    return new SourceText(
        "Sample.java",
        "class Sample {\nvoid sample(Order order) {\n%s\n}\n%s}".formatted(statements, HELPERS));
  }

  private static Method sample(JavaFile file) {
    return file.types().get(0).methods().get(0);
  }

  /** Returns the statements of the sample without their places. */
  private static String shapeOf(JavaFile file) {
    return List.copyOf(sample(file).body().orElseThrow().statements())
        .toString()
        .replaceAll("Sample\\.java:\\d+:\\d+", "");
  }
}

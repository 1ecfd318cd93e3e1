package dev.eoslint.prelinker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PrelinkerTest {

  private static final String PROGRAM =
      """
      import java.util.*;
      import java.util.function.*;

      public class Sample implements Supplier<Object> {
        private int secret = 7;

        private Sample(int secret) { this.secret = secret; }

        public Sample() {}

        private static long twice(long number) { return 2 * number; }

        private int secret() { return secret; }

        interface Greeter {
          default Supplier<String> greeting(String name) { return () -> word() + name; }

          private String word() { return "hello "; }
        }

        class Inner { IntSupplier outer() { return Sample.this::secret; } }

        record All(int a, long b, double c, float d, boolean e, char f, byte g, String h) {}

        record None() {}

        static All all(int a, long b, double c, String h) {
          return new All(a, b, c, 1f, true, 'x', (byte) -1, h);
        }

        public Object get() {
          long wide = secret * 3L;
          double half = secret / 2.0;
          List<String> list = new ArrayList<>(List.of("b", "a"));
          %s;
        }
      }
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "IntFunction<String> f = n -> wide + \":\" + half + n + secret; return f.apply(1)",
        "Function<Integer, Object> f = Sample::twice; return f.apply(4)",
        "IntToDoubleFunction f = Sample::twice; return f.applyAsDouble(4)",
        "Function<Character, Long> f = Sample::twice; return f.apply('a')",
        "ToLongFunction<Optional<Integer>> f = Optional::get; return f.applyAsLong(Optional.of(3))",
        "IntFunction<Object> f = Optional::of; return f.apply(3)",
        "Function<Integer, Sample> f = Sample::new; return f.apply(9).secret",
        "Consumer<String> f = list::add; f.accept(\"c\"); return list",
        "LongConsumer f = Sample::twice; f.accept(1); return 1",
        "list.sort(String::compareTo); return list",
        "Function<String, List<String>> f = List::of; return f.apply(\"a\")",
        "return list.toArray(String[]::new).length",
        "return new Greeter() {}.greeting(\"you\").get()",
        "return new Inner().outer().getAsInt()",
        "Supplier<Boolean> f = () -> super.equals(this); return f.get()",
        "return List.of(all(1, 2, 3, \"a\").hashCode(), all(-1, 1L << 40, -0.0, null).hashCode())",
        "return all(1, 1000, Double.NaN, null).equals(all(1, 1000, Double.NaN, null))",
        "return all(1, 2, 0.0, \"a\").equals(all(1, 2, -0.0, \"a\"))",
        "return all(1, 2, 3, \"a\").equals(all(2, 2, 3, \"a\"))",
        "return all(1, 2, 3, \"a\").equals(all(1, 2, 3, \"b\"))",
        "return List.of(new None().equals(new None()), new None().equals(null), new None().equals(1))",
        "return all(1, 2, 3, \"a\").toString()",
        "return (java.io.Serializable) (Runnable & java.io.Serializable) (() -> {}) != null"
      })
  void programsDoWhatTheyDidBefore(String statements) throws Exception {
    compile(statements);
    Object before = run();

    link();

    assertThat(run()).isEqualTo(before);
  }

  @Test
  void lambdasGetClassesOfTheirOwn() throws Exception {
    compile("Runnable f = () -> {}; return f.getClass().isHidden()");
    assertThat(run()).isEqualTo(true);

    link();

    assertThat(run()).isEqualTo(false);
  }

  @Test
  void recordsCompareWithoutLinking() throws Exception {
    compile("return 1");
    assertThat(contents().get("Sample$All.class")).doesNotContain("java/util/Objects");

    link();

    assertThat(contents().get("Sample$All.class")).contains("java/util/Objects");
  }

  @Test
  void linkedClassesStayAsTheyAre() throws Exception {
    compile("Supplier<Object> f = () -> secret; return f.get()");
    link();
    Map<String, String> once = contents();

    link();

    assertThat(contents()).isEqualTo(once);
  }

  @Test
  void classesOfLambdasThatAreGoneAreDeleted() throws Exception {
    compile("return 1");
    link();
    Map<String, String> fresh = contents();
    compile("Supplier<Object> f = () -> secret; return f.get()");
    link();
    assertThat(contents()).hasSize(fresh.size() + 1);

    compile("return 1");
    link();

    assertThat(contents()).isEqualTo(fresh);
  }

  private void compile(String statements) throws IOException {
    Path source =
        Files.writeString(folder.resolve("Sample.java"), PROGRAM.replace("%s", statements));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "--release", "17", "-g", source.toString()))
        .isZero();
  }

  private void link() throws IOException {
    Prelinker.main(new String[] {folder.toString()});
  }

  private Object run() throws IOException, ReflectiveOperationException {
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, null)) {
      return ((Supplier<?>) loader.loadClass("Sample").getConstructor().newInstance()).get();
    }
  }

  private Map<String, String> contents() throws IOException {
    Map<String, String> contents = new TreeMap<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        contents.put(
            file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}

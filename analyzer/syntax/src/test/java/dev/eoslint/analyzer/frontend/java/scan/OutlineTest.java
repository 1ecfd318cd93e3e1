package dev.eoslint.analyzer.frontend.java.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutlineTest {

  private static Outline outline(String code) {
    return Outline.of(Tokens.of(new SourceText("A.java", code)));
  }

  private static List<String> bodies(String code) {
    Tokens tokens = Tokens.of(new SourceText("A.java", code));
    return Outline.of(tokens).bodies().stream()
        .sorted()
        .map(body -> code.substring(tokens.start(body), tokens.end(tokens.partner(body, '}'))))
        .toList();
  }

  @Test
  void readsPackageAndImports() {
    Preamble preamble =
        outline("/* a */ package a . b; import c.D; import static e.F.*; class A {}").preamble();

    assertThat(preamble.packageName()).isEqualTo("a.b");
    assertThat(preamble.imports())
        .containsExactly(
            new JavaFile.Import("c.D", false, false), new JavaFile.Import("e.F", true, true));
  }

  @Test
  void leavesImportsThatAreNotPlainToTheParser() {
    assertThat(outline("import a.B; import c d; import d.E;").preamble().imports())
        .extracting(JavaFile.Import::name)
        .containsExactly("a.B");
    assertThat(outline("package ; import a.B;").preamble())
        .isEqualTo(new Preamble("", List.of(), 0));
  }

  @Test
  void namesSuperTypesWithoutBoundsArgumentsAndPermittedTypes() {
    String code =
        """
        @Marked(Other.class)
        sealed class A<T extends Bound> extends p.Base<List<? extends X>> implements I, J permits K {
          record R(List<? extends Y> all) implements I {}
          enum E implements J { ONE { void f() {} } }
          // class Commented extends Base {}
          void record(int times) { class Local extends Base {} }
        }
        """;

    assertThat(outline(code).types())
        .containsExactly(
            new Outline.Header("A", List.of("Base", "I", "J")),
            new Outline.Header("R", List.of("I")),
            new Outline.Header("E", List.of("J")));
  }

  @Test
  void findsBodiesOfMembersOnly() {
    String code =
        """
        class A {
          int[] numbers = {1, 2};
          Runnable task = () -> { a(); b(); };
          static { c('}'); }
          @Names({"x"}) A() { if (d) { e("{"); } }
          @interface C { String[] names() default {"x"}; }
          interface B { default void f() { /* } */ } }
        }
        """;

    assertThat(bodies(code))
        .containsExactly("{ c('}'); }", "{ if (d) { e(\"{\"); } }", "{ /* } */ }");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "package", "import static", "class", "class A<", "int a =", "(", "}"})
  void takesTextThatEndsAnywhere(String code) {
    assertThat(outline(code).bodies()).isEmpty();
  }
}

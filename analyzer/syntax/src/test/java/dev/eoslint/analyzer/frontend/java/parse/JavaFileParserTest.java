package dev.eoslint.analyzer.frontend.java.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JavaFileParserTest {

  @Test
  void threadsShareADeferredBodyThatIsParsedOnce() {
    List<Notice> errors = new CopyOnWriteArrayList<>();
    String code = "class A { void run() { %s oops } }".formatted("step();".repeat(200));
    Method run =
        new JavaFileParser()
            .parseDeclarations(new SourceText("A.java", code), errors::add)
            .file()
            .types()
            .get(0)
            .methods()
            .get(0);

    assertThat(IntStream.range(0, 16).parallel().mapToObj(reader -> run.isUnreadable()))
        .containsOnly(true);
    assertThat(errors).hasSize(1);
  }

  @Test
  void readsLocalTypes() {
    Method run =
        parse(
                "class A { void run() { @Getter enum E { X { }, Y } interface I { enum F {} }"
                    + " record R() {} } }")
            .types()
            .get(0)
            .methods()
            .get(0);

    assertThat(run.body().orElseThrow().statements())
        .map(local -> ((Statement.LocalType) local).declaration())
        .map(type -> type.kind() + " " + type.name() + " " + type.annotations().size())
        .containsExactly("ENUM E 1", "INTERFACE I 0", "RECORD R 0");
  }

  @Test
  void otherImportsShadowModuleImports() {
    assertThat(parse("import module java.sql; import module.own.*; class A {}").imports())
        .extracting(JavaFile.Import::name)
        .containsExactly("module.own", "java.sql", "javax.sql", "java.util.logging");
  }

  @Test
  void aCompactSourceFileIsAClassThatImportsJavaBase() {
    JavaFile file = parse("void main() {} void main(String... all) {} void main(int one) {}");

    assertThat(file.types().get(0).name()).isEqualTo("Relay");
    assertThat(file.imports()).contains(new JavaFile.Import("java.util", false, true));
    assertThat(file.types().get(0).methods())
        .extracting(Method::isMain)
        .containsExactly(true, true, false);
  }

  @Test
  void translatesUnicodeEscapesAndKeepsTheirPositions() {
    Method method =
        parse("cl\\u0061ss A { // \\u000a void r\\uu0075n() {\\u007d }")
            .types()
            .get(0)
            .methods()
            .get(0);

    assertThat(method.name()).isEqualTo("run");
    assertThat(method.nameSite()).isEqualTo(new Site("src/Relay.java", 1, 31, 1, 40));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "var _ = a(); try (var _ = b()) {} catch (E _) {} c((_, _) -> {});",
        "switch (a) { case A _, B _ -> {} case R(_, var b) when b -> {} case null, default -> {} }",
        "int size = 1; super(size);",
        "run(() -> { enum E { X } });",
        "char a = '\\u0000', b = '\\uffff', c = '\\u005c\\u005c'; /* \0 */"
      })
  void readsValidJava(String statements) {
    Method constructor =
        parse("class A { A() { " + statements + " } }").types().get(0).methods().get(0);

    assertThat(constructor.body().orElseThrow().statements()).isNotEmpty();
  }

  @Test
  void findsASyntaxErrorInDeeplyNestedLambdas() {
    String code =
        "class A { void run() {"
            + "run(() -> {\n".repeat(20)
            + "a() b();"
            + "});".repeat(20)
            + "}}";

    assertThat(new JavaFileParser().parse(new SourceText("A.java", code)).notices())
        .extracting(notice -> notice.site().startLine())
        .containsExactly(21);
  }

  @ParameterizedTest
  @ValueSource(strings = {"put(key \"hunter2\");", "put(key, \"hunter2);\n"})
  void aSyntaxErrorQuotesNoString(String statement) {
    String code = "class A { void run() { " + statement + " } }";

    assertThat(new JavaFileParser().parse(new SourceText("A.java", code)).notices())
        .singleElement()
        .asString()
        .doesNotContain("hunter2");
  }

  @Test
  void refusesTooManyTokens() {
    String code = "class A {" + ";".repeat(JavaSyntax.MAX_TOKENS) + "}";

    assertThat(new JavaFileParser().parse(new SourceText("A.java", code)).notices())
        .extracting(Notice::message)
        .containsExactly("The file could not be parsed: it has more than 150000 tokens.");
  }

  @Test
  void whatIsParsedAheadIsRight() {
    JavaFileParser parser = new JavaFileParser();
    ParsedJava parsed = parser.parse(new SourceText("Sample.java", JavaFileParser.SAMPLE));

    assertThat(parsed.notices()).isEmpty();
    assertThat(parsed.file().types()).hasSize(1);
  }

  private static JavaFile parse(String code) {
    ParsedJava parsed = new JavaFileParser().parse(new SourceText("src/Relay.java", code));
    assertThat(parsed.notices()).isEmpty();
    return parsed.file();
  }
}

package dev.eoslint.analyzer.frontend.java.parse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JavaFileParserTest {

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void sitesAreThoseOfTheFile(String lineEnd) {
    String code = "/* Größe 😀 */\nclass A {\n\tint f() { return 1/**/+ +2; } // c\n}";
    Method method = parse(code.replace("\n", lineEnd)).types().get(0).methods().get(0);

    assertThat(method.site()).isEqualTo(new Site("src/Relay.java", 3, 2, 3, 31));
    assertThat(method.body().orElseThrow().statements())
        .extracting(Statement::site)
        .containsExactly(new Site("src/Relay.java", 3, 12, 3, 29));
  }

  @Test
  void aSyntaxErrorCostsOneStatementAndMarksItsMethod() {
    String code =
        """
        class Crane {
          void lift() { up(); }
          void turn() { left() right(); return; }
          void drop() { down() now(); }
        }
        """;
    ParsedJava parsed = new JavaFileParser().parse(new SourceText("Crane.java", code));
    List<Method> methods = parsed.file().types().get(0).methods();

    assertThat(methods).extracting(Method::isUnreadable).containsExactly(false, true, true);
    assertThat(methods.get(1).body().orElseThrow().statements())
        .last()
        .isInstanceOf(Statement.Return.class);
    assertThat(parsed.notices())
        .extracting(notice -> notice.site().startLine())
        .containsExactly(3, 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"int # load;", "String a = \"b;\n String c = d\";", "} /* a"})
  void aLexicalErrorNamesItsLine(String member) {
    String code = "// a\nclass Crane {\n\n  " + member + "\n}";

    assertThat(new JavaFileParser().parse(new SourceText("Crane.java", code)).notices())
        .singleElement()
        .satisfies(notice -> assertThat(notice.message()).contains("line 4"));
  }

  @Test
  void declarationsHaveEmptyBodies() {
    SourceText text = new SourceText("A.java", "class A { void run() { # } int size = 1; }");
    JavaFile file = new JavaFileParser().parseDeclarations(text);

    assertThat(file.types().get(0).fields()).hasSize(1);
    assertThat(file.types().get(0).methods().get(0).body().orElseThrow().statements()).isEmpty();
  }

  @Test
  void readsAllOfTwentyNestedLambdas() {
    String calls = "run(() -> {".repeat(20) + "last();" + "});".repeat(20);
    JavaFile file = parse("class A { void run() {" + calls + "}}");

    assertThat(TreeWalk.find(Expression.Call.class, file.types().get(0)))
        .hasSize(21)
        .last()
        .returns("last", Expression.Call::name);
  }

  @Test
  void aMethodWithTooManyTokensIsNamedAndDoesNotSeemEmpty() {
    String code =
        "class A {\n void run() {" + ";".repeat(JavaSyntax.MAX_TOKENS) + "} void end() {} }";
    ParsedJava parsed = new JavaFileParser().parse(new SourceText("A.java", code));

    assertThat(parsed.file().types().get(0).methods())
        .extracting(Method::isUnreadable)
        .containsExactly(true, false);
    assertThat(parsed.notices()).extracting(notice -> notice.site().startLine()).containsExactly(2);
  }

  @Test
  void readsTheMethodsOfAClassWithMoreTokensThanOneCallTakes() {
    String method = "void run() {" + ";".repeat(JavaSyntax.MAX_TOKENS / 2) + "return; }";

    assertThat(parse("class A {" + method.repeat(2) + "}").types().get(0).methods())
        .hasSize(2)
        .allSatisfy(each -> assertThat(TreeWalk.find(Statement.Return.class, each)).hasSize(1));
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

package dev.eoslint.analyzer.symbols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.VariableElement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each answer of the resolver is javac's or is incomplete, and it knows every local variable and
 * parameter.
 */
final class ResolverTest {
  private final List<String> differences = new ArrayList<>();
  private int locals;
  private int fields;
  private int types;
  private int callees;

  @Test
  void agreesWithJavacOnOurOwnSources() throws IOException {
    Path layers = Path.of("..").toRealPath();

    compare(
        layers,
        Stream.of("model", "inputs", "syntax")
            .map(layer -> layers.resolve(layer + "/src/main/java"))
            .toList());

    assertThat(differences).isEmpty();
    assertThat(List.of(locals, fields, types, callees)).allMatch(compared -> compared > 5_000);
  }

  @Test
  void agreesWithJavacOnNamesThatHideEachOther(@TempDir Path folder) throws IOException {
    Path root = folder.toRealPath();
    Files.createDirectory(root.resolve("shop"));
    Files.writeString(
        root.resolve("shop/Ids.java"),
        "package shop; class Ids { static String PREFIX; static String next() { return PREFIX; } }");
    Files.writeString(
        root.resolve("shop/Till.java"),
        """
        package shop;
        import static shop.Ids.*;
        class Till {
          Ids id;
          interface Mode { Mode OPEN = Known.OPEN; enum Known implements Mode { OPEN } }
          static class Base { Long id; Base pick(Ids ids) { return this; } Ids pick(String text) { return null; } }
          Object all(Object any, String[] names) throws Exception {
            if (any == null) { String id = next(); id.length(); }
            for (var id : names) { id.length(); }
            try (java.io.Reader id = null) { id.read(); } catch (RuntimeException e) { id.toString(); }
            if (any instanceof String id && id.isEmpty()) { id.length(); } else { id.toString(); }
            switch (names.length) { case 0: int id = 1; break; default: id = 2; }
            new Base().pick(PREFIX).toString();
            new Base().pick(id).pick(id);
            if (!(any instanceof String id)) { return id; }
            return new Base() { int size() { return id.intValue() + names.length + pick("").hashCode(); } }.size() + id;
          }
        }
        """);

    compare(root, List.of(root));

    assertThat(differences).isEmpty();
    assertThat(fields).isEqualTo(8);
    assertThat(callees).isEqualTo(5);
  }

  private void compare(Path root, List<Path> folders) throws IOException {
    SourceTree sources =
        SourceTree.read(
            new SourceRequest(
                root,
                List.of(root),
                List.of(),
                TriggerWords.of(List.of("package"), List.of("kafka")),
                false));
    List<SourceFile> files =
        sources.files(FileKind.JAVA).stream()
            .filter(file -> folders.stream().anyMatch(root.resolve(file.path())::startsWith))
            .toList();
    JavacAnswers javac =
        JavacAnswers.of(root, files.stream().map(file -> root.resolve(file.path())).toList());
    JavaProject project = new JavaProject(sources, new JavaFrontend(sources), name -> false);
    // The parts of a method reference's scope, as in "a.b::c", all have the site of the whole.
    Set<Site> seen = new HashSet<>();
    files.stream()
        .flatMap(file -> project.typesIn(file).stream())
        .filter(type -> type.outer().isEmpty())
        .flatMap(type -> type.find(Expression.class).map(code -> new TypedExpression(code, type)))
        .filter(
            code -> code.expression().lastName().isEmpty() || seen.add(code.expression().site()))
        .forEach(code ->
            javac.at(code.expression().site()).ifPresent(answer -> compare(code, answer, javac)));
  }

  private void compare(TypedExpression code, JavacAnswers.Answer answer, JavacAnswers javac) {
    Optional<Element> element = answer.element();
    if (code.expression().lastName().isPresent()) {
      compareVariable(code, element.filter(VariableElement.class::isInstance), javac);
    } else if (code.expression() instanceof Expression.Call && code.callees().complete()) {
      callees++;
      Element method = element.orElseThrow();
      check(
          code,
          method,
          code.callees().stream().anyMatch(found -> isDeclaration(found, method, javac)));
    }
    if (code.types().complete() && !answer.type().startsWith("<anonymous")) {
      types++;
      JavaType type = code.likelyType().orElseThrow();
      boolean local = type.symbol().filter(TypeSymbol::isLocal).isPresent();
      check(
          code,
          answer.type(),
          answer
              .type()
              .replace("...", "[]")
              .equals((local ? type.simpleName() : type.name()) + "[]".repeat(type.arrayDepth())));
    }
  }

  private void compareVariable(
      TypedExpression code, Optional<Element> variable, JavacAnswers javac) {
    if (variable.filter(each -> !each.getKind().isField()).isPresent()) {
      locals++;
      Optional<Site> declared = javac.declarationOf(variable.get());
      check(
          code,
          declared,
          code.local()
              .filter(local ->
                  declared.stream().allMatch(site -> overlap(site, local.declaration().site())))
              .isPresent());
    } else if (code.variables().complete()) {
      fields++;
      check(
          code,
          variable,
          variable
              .filter(field ->
                  field.getKind() == ElementKind.FIELD
                      && code.field().filter(found -> isOwner(found.owner(), field)).isPresent())
              .isPresent());
    }
  }

  private static boolean isDeclaration(MethodSymbol found, Element method, JavacAnswers javac) {
    return javac
        .declarationOf(method)
        .map(site -> overlap(site, found.declaration().nameSite()))
        .orElseGet(() -> found.declaration().isGenerated() && isOwner(found.owner(), method));
  }

  private static boolean isOwner(TypeSymbol type, Element member) {
    return member.getEnclosingElement().getSimpleName().contentEquals(type.declaration().name());
  }

  private static boolean overlap(Site one, Site other) {
    return one.contains(other) || other.contains(one);
  }

  private void check(TypedExpression code, Object expected, boolean agrees) {
    if (!agrees) {
      differences.add("%s: javac has %s".formatted(code.expression().site(), expected));
    }
  }
}

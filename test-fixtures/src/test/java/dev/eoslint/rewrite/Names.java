package dev.eoslint.rewrite;

import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import java.util.List;
import java.util.stream.Stream;

/** Adds names that only a reader who knows Java's scopes and imports resolves correctly. */
final class Names {
  private Names() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "namesake in a closed scope",
            fixture ->
                Target.in(fixture)
                    .flatMap(target ->
                        fieldsIn(target)
                            .map(field ->
                                target.becomes(
                                    "{\nString "
                                        + field
                                        + " = \"namesake\";\n}\n"
                                        + target.code())))),
        new Rewrite("static import", fixture -> Target.in(fixture).flatMap(Names::importedTexts)));
  }

  /** Returns the fields that a statement reads by a name that no variable of its method has. */
  private static Stream<String> fieldsIn(Target target) {
    List<String> taken =
        Stream.concat(
                target.method().findAll(VariableDeclarator.class).stream()
                    .map(VariableDeclarator::getNameAsString),
                target.method().findAll(Parameter.class).stream().map(Parameter::getNameAsString))
            .toList();
    return target.file().unit().findAll(FieldDeclaration.class).stream()
        .flatMap(field -> field.getVariables().stream())
        .map(VariableDeclarator::getNameAsString)
        .filter(name ->
            !taken.contains(name)
                && target
                    .statement()
                    .findFirst(NameExpr.class, use -> use.getNameAsString().equals(name))
                    .isPresent())
        .distinct();
  }

  /**
   * Moves each string that is the last argument of a call into a method of another class of the
   * same file.
   */
  private static Stream<Change> importedTexts(Target target) {
    JavaFile file = target.file();
    return file.unit().getPackageDeclaration().stream()
        .flatMap(home ->
            target.statement().findAll(MethodCallExpr.class).stream()
                .flatMap(call -> call.getArguments().getLast().stream())
                .filter(StringLiteralExpr.class::isInstance)
                .map(text ->
                    new Change(file, text)
                        .replace(text, "sharedText()")
                        .importStatic(home.getName() + ".SharedTexts.sharedText")
                        .insert(
                            file,
                            file.text().length(),
                            "final class SharedTexts {\nstatic String sharedText() {\nreturn "
                                + file.source(text)
                                + ";\n}\n}")));
  }
}

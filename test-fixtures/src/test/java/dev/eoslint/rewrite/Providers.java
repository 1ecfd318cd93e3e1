package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.MethodCallExpr;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Injects a provider of a bean in place of the bean. */
final class Providers {
  /** These are values, or ask for several beans or none. */
  private static final Pattern NO_BEAN =
      Pattern.compile(
          "String|Integer|Long|Boolean|Duration|List|Set|Map|Optional|\\w*Provider|Supplier");

  private Providers() {}

  static List<Rewrite> all() {
    return List.of(
        provider(
            "ObjectProvider", "org.springframework.beans.factory.ObjectProvider", ".getObject()"),
        provider("Provider", "jakarta.inject.Provider", ".get()"));
  }

  /** Only a singleton is the same object at each call of its provider. */
  private static Rewrite provider(String name, String type, String call) {
    return new Rewrite(
        "injected " + name,
        fixture ->
            fixture.mentions("@Scope|<beans")
                ? Stream.empty()
                : Stream.concat(fields(fixture, type, call), parameters(fixture, type, call)));
  }

  private static Stream<Change> fields(Fixture fixture, String type, String call) {
    return Variable.fields(fixture)
        .filter(Providers::isBean)
        .flatMap(field -> {
          if (((FieldDeclaration) field.whole()).isAnnotationPresent("Autowired")) {
            return field.writes().isEmpty() ? Stream.of(field.wrapped(type, call)) : Stream.empty();
          }
          return injected(fixture)
              .filter(parameter -> parameter.file().path().equals(field.file().path()))
              .filter(parameter ->
                  parameter.uses().size() == 1 && parameter.type().equals(field.type()))
              .filter(parameter ->
                  field
                      .onlyValue()
                      .filter(value -> Syntax.isSame(value, parameter.uses().get(0)))
                      .isPresent())
              .map(parameter ->
                  field
                      .wrapped(type, call)
                      .replace(parameter.type(), type + "<" + field.type() + ">"));
        });
  }

  private static Stream<Change> parameters(Fixture fixture, String type, String call) {
    return injected(fixture).map(parameter -> parameter.wrapped(type, call));
  }

  private static Stream<Variable> injected(Fixture fixture) {
    return fixture
        .find(
            Parameter.class,
            (file, parameter) ->
                isCalledBySpring(Syntax.parent(parameter), fixture)
                        && !parameter.isAnnotationPresent("Value")
                    ? Optional.of(Variable.of(file, parameter))
                    : Optional.empty())
        .filter(parameter -> isBean(parameter) && parameter.writes().isEmpty());
  }

  private static boolean isCalledBySpring(Node code, Fixture fixture) {
    if (code instanceof MethodDeclaration method) {
      return method.isAnnotationPresent("Bean")
          && fixture.sources().stream()
              .allMatch(file ->
                  file.unit()
                      .findAll(
                          MethodCallExpr.class, call -> call.getName().equals(method.getName()))
                      .isEmpty());
    }
    return code instanceof ConstructorDeclaration constructor
        && Syntax.parent(constructor) instanceof ClassOrInterfaceDeclaration type
        && type.getConstructors().size() == 1
        && Stream.of("Component", "Service", "Repository", "Configuration", "RestController")
            .anyMatch(type::isAnnotationPresent)
        && !fixture.mentions("(new|extends) " + type.getName() + "\\b");
  }

  private static boolean isBean(Variable variable) {
    return variable.canBeWrapped()
        && !NO_BEAN.matcher(variable.type().asClassOrInterfaceType().getNameAsString()).matches();
  }
}

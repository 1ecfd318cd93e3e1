package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the code that gives a field its value when its object is set up. */
final class Declarations {
  private Declarations() {}

  /** Returns whether a type is in the sources, so that no class path changes what is known. */
  static boolean isOwn(TypeSymbol type) {
    return !type.isOutline() && type.declaration().site().library().isEmpty();
  }

  static Optional<Annotation> named(List<Annotation> annotations, String... names) {
    return annotations.stream().filter(it -> List.of(names).contains(it.simpleName())).findFirst();
  }

  /** Returns the initial value, and those from constructors and methods that a container calls. */
  static Stream<TypedExpression> valuesOf(FieldSymbol field) {
    Stream<TypedExpression> assigned =
        field
            .owner()
            .declaredMethods(method ->
                method.isConstructor()
                    || named(method.annotations(), "PostConstruct", "Autowired", "Inject", "Value")
                        .isPresent())
            .flatMap(method -> method.partsOf(Expression.Assignment.class))
            .filter(code -> code.assigned().filter(it -> it.names(field.declaration())).isPresent())
            .map(code -> code.part(((Expression.Assignment) code.expression()).value()));
    return Stream.concat(field.initializer().stream(), assigned);
  }

  /** Returns what the only bean method of a field's type returns, or else the one that it names. */
  static Stream<TypedExpression> beanOf(FieldSymbol field) {
    String type = field.declaration().type().simpleName();
    List<MethodSymbol> beans =
        beansMentioning(type, field.owner().project())
            .filter(bean -> bean.declaration().returnType().simpleName().equals(type))
            .toList();
    String user = field.owner().fileText();
    return beans.stream()
        .filter(bean -> beans.size() == 1 || user.contains(bean.declaration().name()))
        .flatMap(bean -> StepBack.toResults(bean).stream());
  }

  /** Returns what bean methods pass for a parameter of a constructor. */
  static Stream<TypedExpression> passedByBeans(LocalSymbol parameter) {
    return parameter.parameterOf().filter(it -> it.declaration().isConstructor()).stream()
        .flatMap(constructor ->
            beansMentioning(constructor.owner().declaration().name(), constructor.owner().project())
                .flatMap(bean -> bean.partsOf(Expression.Creation.class))
                .filter(made -> made.mayCall(constructor)))
        .flatMap(made -> StepBack.toArgument(parameter, made).stream());
  }

  private static Stream<MethodSymbol> beansMentioning(String type, JavaProject project) {
    return project.filesContaining("@Bean").stream()
        .filter(file -> !file.test() && !file.isInLibrary())
        .filter(file -> project.contentOf(file).contains(type))
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(owner -> owner.declaredMethods(method -> method.hasAnnotation("Bean")));
  }

  /**
   * Returns the implementations of an abstract method that returns a string, or else the method.
   */
  static Stream<MethodSymbol> bodiesOf(MethodSymbol method, TypedExpression call) {
    return method.declaration().body().isEmpty() && method.returnType().is("java.lang.String")
        ? method
            .owner()
            .project()
            .subtypesOf(method.owner())
            .filter(type -> isOwn(type) && type.source().filter(SourceFile::test).isEmpty())
            .flatMap(type -> call.calleesOn(type).stream().limit(1))
        : Stream.of(method);
  }
}

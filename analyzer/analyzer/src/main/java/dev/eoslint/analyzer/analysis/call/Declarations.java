package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaProject;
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
    JavaProject project = field.owner().project();
    List<MethodSymbol> beans =
        project.filesContaining("@Bean").stream()
            .filter(file -> !file.test() && !file.isInLibrary())
            .filter(file -> project.contentOf(file).contains(type))
            .flatMap(file -> project.typesIn(file).stream())
            .flatMap(owner -> owner.declaredMethods(method -> method.hasAnnotation("Bean")))
            .filter(bean -> bean.declaration().returnType().simpleName().equals(type))
            .toList();
    String user = field.owner().fileText();
    return beans.stream()
        .filter(bean -> beans.size() == 1 || user.contains(bean.declaration().name()))
        .flatMap(bean -> StepBack.toResults(bean).stream());
  }
}

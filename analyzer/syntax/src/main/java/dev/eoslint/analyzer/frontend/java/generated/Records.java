package dev.eoslint.analyzer.frontend.java.generated;

import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The canonical constructors of records (JLS 8.10.4). */
public final class Records {
  private Records() {}

  /**
   * Returns the body of a compact constructor with the assignments that the compiler adds at its
   * end.
   */
  public static Statement.Block completed(Statement.Block body, List<Variable> components) {
    return new Statement.Block(
        body.site(), Stream.concat(Stream.of(body), assignments(components)).toList());
  }

  public static boolean haveVariableArity(List<Variable> components) {
    return !components.isEmpty()
        && components.get(components.size() - 1).modifiers().contains(Variable.VARIABLE_ARITY);
  }

  /**
   * Returns the implicit constructor where a call has to be matched against it. Otherwise the
   * arguments of a creation simply are the components.
   */
  static Optional<Method> implicitConstructor(TypeDeclaration type) {
    List<Variable> components = type.recordComponents();
    List<Method> declared = type.methods(Method.CONSTRUCTOR, components.size());
    boolean variableArity = haveVariableArity(components);
    if (components.isEmpty()
        || (declared.isEmpty() && !variableArity)
        || declared.stream()
            .anyMatch(each -> typesOf(each.parameters()).equals(typesOf(components)))) {
      return Optional.empty();
    }
    Site site = type.nameSite();
    return Optional.of(
        new Method(
            site,
            site,
            Method.CONSTRUCTOR,
            components,
            variableArity,
            new GeneratedCode(site).type(type.name()),
            Optional.of(new Statement.Block(site, assignments(components).toList())),
            Set.of("public", Method.GENERATED),
            List.of()));
  }

  private static List<String> typesOf(List<Variable> parameters) {
    return parameters.stream().map(each -> each.type().simpleName()).toList();
  }

  private static Stream<Statement> assignments(List<Variable> components) {
    return components.stream()
        .map(component -> {
          GeneratedCode code = new GeneratedCode(component.site());
          return code.assign(component.name(), code.name(component.name()));
        });
  }
}

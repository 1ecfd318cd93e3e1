package dev.eoslint.analyzer.analysis.supply;

import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.stream.Stream;

/** Recognizes the interfaces of a library that only its users implement. */
final class ExtensionPoints {
  private ExtensionPoints() {}

  /**
   * Returns whether a type is a public interface without a class or lambda in the library. One with
   * a parent or an annotation may be implemented by a framework, as a repository or a client is.
   */
  static boolean include(TypeSymbol type) {
    String name = type.declaration().name();
    return type.isInterface()
        && type.declaration().modifiers().contains("public")
        && type.superTypes().stream().allMatch(parent -> parent.name().startsWith("java."))
        && Stream.concat(
                type.declaration().annotations().stream(),
                type.declaration().methods().stream().flatMap(each -> each.annotations().stream()))
            .allMatch(annotation -> annotation.simpleName().equals("FunctionalInterface"))
        && type.project().subtypesOf(type).findAny().isEmpty()
        && type.project().anonymousSubtypesOf(type).findAny().isEmpty()
        && !type.project().mentions("newProxyInstance")
        && type.project().typesMentioning(name).noneMatch(user -> mayMakeLambda(user, name));
  }

  /** A collection of them counts too, since what fills it is not traced. */
  private static boolean mayMakeLambda(TypeSymbol user, String name) {
    return variablesOf(user).anyMatch(variable -> isElement(name, variable.declaration().type()))
        || Stream.concat(
                variablesOf(user)
                    .filter(variable -> variable.declaration().type().simpleName().equals(name))
                    .flatMap(ExtensionPoints::valuesOf),
                user.declaredMethods()
                    .filter(method -> method.returnType().simpleName().equals(name))
                    .flatMap(method -> StepBack.toResults(method).stream()))
            .anyMatch(value -> value.expression().isFunction());
  }

  private static boolean isElement(String name, TypeName type) {
    return !type.simpleName().equals("Class")
        && type.arguments().stream().anyMatch(argument -> argument.simpleName().equals(name));
  }

  private static Stream<VariableSymbol> variablesOf(TypeSymbol type) {
    return Stream.concat(
        type.declaredFields(),
        type.declaredMethods().map(MethodSymbol::locals).flatMap(locals -> locals.stream()));
  }

  private static Stream<TypedExpression> valuesOf(VariableSymbol variable) {
    return Stream.concat(
        StepBack.toValues(variable).stream(),
        variable instanceof LocalSymbol local
            ? StepBack.toArguments(local).stream()
            : Stream.empty());
  }
}

package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells two objects of one class apart, such as the settings of an input and of an output.
 *
 * @param takeStep returns false once the budget is spent
 */
record Holders(Function<TypedExpression, Value> values, BooleanSupplier takeStep) {
  /**
   * Returns what tells an object from others of its class; empty if it seems to be the only one.
   */
  String of(TypedExpression object) {
    Expression expression = object.expression();
    if (!takeStep.getAsBoolean()) {
      return expression.site().toString();
    } else if (expression instanceof Expression.Call call) {
      return call.scope().map(scope -> of(object.part(scope))).orElse("")
          + call.name()
          + call.arguments().stream()
              .map(each -> each instanceof Expression.ArrayAccess element ? element.index() : each)
              .map(each -> values.apply(object.part(each)).display())
              .toList();
    } else if (expression instanceof Expression.Creation made) {
      return made.arguments().stream()
          .flatMap(each -> values.apply(object.part(each)).text().stream())
          .collect(Collectors.joining());
    }
    Optional<VariableSymbol> variable = object.variable();
    if (variable.isEmpty()) {
      return unresolved(expression);
    }
    List<TypedExpression> assigned = valuesOf(variable.get());
    return assigned.isEmpty()
        ? variable.filter(Holders::hasSibling).map(own -> own.declaration().name()).orElse("")
        : assigned.stream().map(this::of).distinct().sorted().collect(Collectors.joining());
  }

  private static String unresolved(Expression name) {
    return name instanceof Expression.Select field ? field.name() : "";
  }

  /** Returns the arguments of a parameter, or the value of a variable that is assigned once. */
  private static List<TypedExpression> valuesOf(VariableSymbol variable) {
    if (variable instanceof LocalSymbol local && local.parameterOf().isPresent()) {
      return StepBack.toArguments(local);
    }
    List<TypedExpression> values = Assignments.allOf(variable);
    return values.size() == 1 ? values : List.of();
  }

  private static boolean hasSibling(VariableSymbol variable) {
    Variable own = variable.declaration();
    TypeDeclaration type = variable.owner().declaration();
    return Stream.concat(Stream.of(type.fields()), type.methods().stream().map(Method::parameters))
        .filter(group -> group.contains(own))
        .flatMap(List::stream)
        .anyMatch(other ->
            !other.name().equals(own.name()) && other.type().name().equals(own.type().name()));
  }
}

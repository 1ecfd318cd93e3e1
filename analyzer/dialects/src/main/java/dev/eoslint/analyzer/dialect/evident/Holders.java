package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.engine.query.TypedExpression;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.TypeSymbol;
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
    Optional<Variable> variable =
        object.local().or(() -> object.field().map(TypeSymbol.FieldSymbol::declaration));
    if (variable.isEmpty()) {
      return expression
          .lastName()
          .filter(any -> expression instanceof Expression.Select)
          .orElse("");
    }
    List<TypedExpression> assigned = valuesOf(object);
    return assigned.isEmpty()
        ? variable.filter(own -> hasSibling(own, object)).map(Variable::name).orElse("")
        : assigned.stream().map(this::of).distinct().sorted().collect(Collectors.joining());
  }

  private static List<TypedExpression> valuesOf(TypedExpression variable) {
    Variable local = variable.local().orElse(null);
    if (local == null) {
      return variable.field().flatMap(Assignments::ofField).stream().toList();
    }
    return variable
        .in()
        .declaredMethods(each -> each.parameters().contains(local))
        .findFirst()
        .map(
            method ->
                Assignments.ofParameter(method, method.declaration().parameters().indexOf(local)))
        .orElseGet(() -> Assignments.ofLocal(local, variable.in()).stream().toList());
  }

  private static boolean hasSibling(Variable own, TypedExpression use) {
    TypeDeclaration type =
        use.field().map(TypeSymbol.FieldSymbol::owner).orElse(use.in()).declaration();
    return Stream.concat(Stream.of(type.fields()), type.methods().stream().map(Method::parameters))
        .filter(group -> group.contains(own))
        .flatMap(List::stream)
        .anyMatch(
            other ->
                !other.name().equals(own.name()) && other.type().name().equals(own.type().name()));
  }
}

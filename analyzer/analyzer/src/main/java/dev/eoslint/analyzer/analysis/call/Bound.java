package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An expression, with what the caller of its method has passed for each parameter. */
final class Bound {
  private final TypedExpression code;
  private final Map<Site, List<Bound>> passed;

  /** Takes the arguments by the declarations of their parameters. */
  Bound(TypedExpression code, Map<Site, List<Bound>> passed) {
    this.code = code;
    this.passed = passed;
  }

  TypedExpression code() {
    return code;
  }

  Expression expression() {
    return code.expression();
  }

  /** Returns other code of the same run of the method. */
  Bound beside(TypedExpression other) {
    return new Bound(other, passed);
  }

  Bound part(Expression other) {
    return beside(code.part(other));
  }

  Optional<Bound> receiver() {
    return code.receiver().map(this::beside);
  }

  List<Bound> arguments() {
    return code.arguments().map(this::beside).toList();
  }

  /** Returns what the caller has passed for a parameter; several values for variable arguments. */
  List<Bound> passedFor(LocalSymbol parameter) {
    return passed.getOrDefault(parameter.declaration().site(), List.of());
  }

  /** Returns the values that the code of this method gives a local variable. */
  List<Bound> valuesOf(LocalSymbol local) {
    return StepBack.toValues(local).stream().map(this::beside).toList();
  }

  /** Returns the arguments of this call by the parameters of a method that it enters. */
  Map<Site, List<Bound>> passedTo(MethodSymbol callee, MethodSteps steps) {
    List<Bound> arguments =
        expression() instanceof Expression.MethodReference
            ? steps.collectionOf(expression().site()).map(this::beside).stream().toList()
            : arguments();
    List<Variable> parameters = callee.declaration().parameters();
    Map<Site, List<Bound>> bound = new HashMap<>();
    for (int index = 0; index < Math.min(parameters.size(), arguments.size()); index++) {
      int end = index == parameters.size() - 1 ? arguments.size() : index + 1;
      bound.put(parameters.get(index).site(), arguments.subList(index, end));
    }
    return bound;
  }

  /** Returns the methods of the project's own code that this may call. */
  Stream<MethodSymbol> ownCallees() {
    return code.callees().stream().filter(method -> Declarations.isOwn(method.owner()));
  }

  /** Returns what a method returns for the arguments of this call. */
  Stream<Bound> resultsOf(MethodSymbol callee, MethodSteps steps) {
    Map<Site, List<Bound>> arguments = passedTo(callee, steps);
    return StepBack.toResults(callee).stream().map(result -> new Bound(result, arguments));
  }
}

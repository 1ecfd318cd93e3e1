package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.SystemClock;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads code as if the helper methods of its own class were inlined, so that a syntactic check
 * gives the same answer for {@code commit();}, {@code finish();} and {@code timed(() ->
 * commit());}.
 */
public final class OwnHelpers {
  private static final int DEEPEST = 4;

  private final TypeSymbol type;
  private final List<Statement> statements = new ArrayList<>();
  private final List<Expression.Call> calls = new ArrayList<>();

  private OwnHelpers(TypeSymbol type) {
    this.type = type;
  }

  /**
   * What some code runs on the spot, without the functions that it only stores or hands on.
   *
   * @param calls all but those of the helpers themselves, of the clock and of suppliers
   */
  public record Inlined(List<Statement> statements, List<Expression.Call> calls) {}

  /** Returns {@code code}, which stands in {@code type}, with its helpers inlined. */
  public static Inlined inline(Statement code, TypeSymbol type) {
    OwnHelpers found = new OwnHelpers(type);
    found.visit(code, Map.of(), DEEPEST);
    return new Inlined(List.copyOf(found.statements), List.copyOf(found.calls));
  }

  /** Returns the method that {@code call} runs, if it is of its own class and cannot be another. */
  public static Optional<MethodSymbol> targetOf(Expression.Call call, TypeSymbol in) {
    List<MethodSymbol> methods = new TypedExpression(call, in).ownCallees();
    return methods.size() == 1 && in.runsOnly(methods.get(0))
        ? Optional.of(methods.get(0))
        : Optional.empty();
  }

  /** Returns the parameter of a helper that gets {@code argument}, if {@code call} passes it. */
  public static Optional<Variable> parameterFor(
      Site argument, Expression.Call call, TypeSymbol in) {
    int index = call.arguments().stream().map(Expression::site).toList().indexOf(argument);
    return index < 0
        ? Optional.empty()
        : targetOf(call, in)
            .flatMap(helper -> helper.declaration().parameters().stream().skip(index).findFirst());
  }

  /** Returns the lambdas that {@code call} passes to {@code helper}, by their parameters. */
  static Map<LocalSymbol, Expression.Lambda> functionsPassed(
      Expression.Call call, MethodSymbol helper) {
    Map<LocalSymbol, Expression.Lambda> functions = new HashMap<>();
    for (LocalSymbol parameter : helper.locals()) {
      if (StepBack.toArgument(parameter, helper.part(call))
              .map(TypedExpression::expression)
              .orElse(null)
          instanceof Expression.Lambda lambda) {
        functions.put(parameter, lambda);
      }
    }
    return functions;
  }

  /**
   * Returns the lambda that {@code step.run()} runs: one that is passed in, or that the variable
   * starts with.
   */
  static Optional<Expression.Lambda> functionRunBy(
      TypedExpression call, Map<LocalSymbol, Expression.Lambda> passed) {
    return call.receiver()
        .flatMap(TypedExpression::local)
        .map(step ->
            step.declaration().initialiser().orElse(null) instanceof Expression.Lambda own
                ? own
                : passed.get(step));
  }

  /** Returns the {@code x} of {@code timed(() -> x)}, if that helper returns what it is given. */
  public static Optional<Expression> resultPassedThrough(Expression.Call call, TypeSymbol in) {
    if (!(resultOf(call, in).orElse(null) instanceof Expression.Call result)) {
      return Optional.empty();
    }
    MethodSymbol helper = targetOf(call, in).orElseThrow();
    return functionRunBy(helper.part(result), functionsPassed(call, helper))
        .flatMap(FixedSuppliers::resultOf);
  }

  /** Returns the value of the only {@code return} of the helper that {@code code} calls. */
  static Optional<Expression> resultOf(Expression code, TypeSymbol in) {
    List<Statement.Return> exits =
        (code instanceof Expression.Call call ? targetOf(call, in) : Optional.<MethodSymbol>empty())
            .stream().flatMap(helper -> helper.find(Statement.Return.class)).toList();
    return exits.size() == 1 ? exits.get(0).value() : Optional.empty();
  }

  private void visit(Statement code, Map<LocalSymbol, Expression.Lambda> functions, int depth) {
    Predicate<Site> deferred = Syntax.inFunctionOf(code);

    TreeWalk.find(Statement.class, code)
        .filter(each -> !deferred.test(each.site()))
        .forEach(statements::add);
    TreeWalk.find(Expression.Call.class, code)
        .filter(call -> !deferred.test(call.site()))
        .forEach(call -> visit(call, functions, depth));
  }

  private void visit(
      Expression.Call call, Map<LocalSymbol, Expression.Lambda> functions, int depth) {
    Optional<Expression.Lambda> function =
        functionRunBy(new TypedExpression(call, type), functions);
    Optional<MethodSymbol> helper = targetOf(call, type);
    if (depth > 0 && function.isPresent()) {
      visit(function.get().body(), functions, depth - 1);
    } else if (depth > 0 && helper.isPresent()) {
      visit(
          helper.get().declaration().body().orElseThrow(),
          functionsPassed(call, helper.get()),
          depth - 1);
    } else if (!readsClock(call) && !FixedSuppliers.isAskedBy(call, type)) {
      calls.add(call);
    }
  }

  private static boolean readsClock(Expression.Call call) {
    return call.scope()
        .flatMap(Expression::simpleName)
        .filter(receiver -> SystemClock.isReadBy(receiver, call.name()))
        .isPresent();
  }
}

package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Traces a call argument backward through local variables, parameters, helper methods and suppliers
 * to the expressions that compute it. What the analysis concludes about the argument then does not
 * depend on how that code is split into variables and methods.
 */
public record ArgumentOrigins(Frame frame) {
  private static final int MOST_STEPS = 256;

  /** An expression and the method that it stands in. */
  public record Code(Expression expression, MethodSymbol in) {
    public Code with(Expression other) {
      return new Code(other, in);
    }

    Stream<Code> parts() {
      return Syntax.partsOf(expression).stream().map(this::with);
    }

    /** Returns the local variable or parameter that it names. */
    Optional<Variable> variable() {
      return expression
          .simpleName()
          .flatMap(
              name ->
                  Stream.concat(
                          in.declaration().parameters().stream(),
                          CallStack.partsOf(in, Variable.class))
                      .filter(
                          each ->
                              each.name().equals(name)
                                  && each.site().compareTo(expression.site()) < 0)
                      .reduce((earlier, later) -> later));
    }
  }

  /** Returns the expression at {@code site}, in one of the running methods. */
  public Optional<Code> at(Site site) {
    return Syntax.methodAround(site, frame)
        .or(() -> Syntax.declaredAround(site, frame.type()))
        .flatMap(
            method ->
                Syntax.expressionsAround(site, frame).stream()
                    .filter(code -> code.site().equals(site))
                    .findFirst()
                    .map(code -> new Code(code, method)));
  }

  /** Returns {@code value}, and all that hands it on: variables, callers, helpers and suppliers. */
  public List<Code> of(Code value) {
    return closure(value, this::sourcesOf);
  }

  /**
   * Returns the parts of {@code value}, and those of the strings and numbers in it. It stops at
   * other objects: the amount of an order has nothing of the order's other fields.
   */
  public List<Code> partsOf(Code value) {
    return of(value).stream().flatMap(whole -> closure(whole, this::joinedIn).stream()).toList();
  }

  private Stream<Code> joinedIn(Code code) {
    Expression value = code.expression();
    if (value instanceof Expression.Call getter && readsObject(getter, code)) {
      return isScalar(code) ? sourcesOf(code) : Stream.empty();
    }
    boolean followed =
        isScalar(code)
            || value instanceof Expression.Lambda
            || code.variable().filter(it -> it.type().isInferred()).isPresent();
    return Stream.concat(
        TreeParts.of(value).stream().map(code::with), followed ? sourcesOf(code) : Stream.empty());
  }

  /** Returns whether a call takes one property of an object, as {@code order.amount()} does. */
  private static boolean readsObject(Expression.Call call, Code code) {
    return call.arguments().isEmpty()
        && !Guess.VALUE_WRAPPER.matches(call.name())
        && call.scope()
            .filter(
                object ->
                    !(object instanceof Expression.Call || object instanceof Expression.Binary))
            .filter(object -> !isScalar(code.with(object)))
            .isPresent();
  }

  /** Returns the parts of {@code value}, and the code that has made or filled its variables. */
  public List<Code> inputsOf(Code value) {
    return of(value).stream()
        .flatMap(
            whole -> closure(whole, code -> Stream.concat(code.parts(), valuesOf(code))).stream())
        .flatMap(code -> Stream.concat(Stream.of(code), callsBefore(code)))
        .toList();
  }

  private static List<Code> closure(Code start, Function<Code, Stream<Code>> next) {
    List<Code> found = new ArrayList<>(List.of(start));
    Set<Site> seen = new HashSet<>(Set.of(start.expression().site()));
    for (int index = 0; index < found.size() && index < MOST_STEPS; index++) {
      next.apply(found.get(index))
          .filter(each -> seen.add(each.expression().site()))
          .forEach(found::add);
    }
    return found;
  }

  private Stream<Code> sourcesOf(Code code) {
    Expression value = code.expression();
    if (value instanceof Expression.Cast cast) {
      return Stream.of(code.with(cast.operand()));
    } else if (value instanceof Expression.Lambda lambda && lambda.parameters().isEmpty()) {
      return resultsOf(lambda.body()).map(code::with);
    } else if (value instanceof Expression.Call) {
      return Stream.concat(
          supplierOf(code).stream().flatMap(this::functionsIn),
          helpersOf(code)
              .flatMap(
                  helper ->
                      helper.declaration().body().stream()
                          .flatMap(ArgumentOrigins::resultsOf)
                          .map(result -> new Code(result, helper))));
    }
    return Stream.concat(valuesOf(code), argumentFor(code).stream());
  }

  private static Stream<Expression> resultsOf(Statement body) {
    return body instanceof Statement.ExpressionStatement only
        ? Stream.of(only.expression())
        : TreeWalk.find(Statement.Return.class, body).flatMap(exit -> exit.value().stream());
  }

  /** Returns the variable of {@code supplier.get()}. */
  private static Optional<Code> supplierOf(Code code) {
    return code.expression() instanceof Expression.Call get
            && get.name().equals("get")
            && get.arguments().isEmpty()
        ? get.scope()
            .map(code::with)
            .filter(
                holder ->
                    holder
                        .variable()
                        .filter(it -> it.type().simpleName().equals("Supplier"))
                        .isPresent())
        : Optional.empty();
  }

  /** The lambda may stand in a wrapper, as in {@code memoize(() -> id)}. */
  private Stream<Code> functionsIn(Code supplier) {
    return Stream.concat(
        Stream.of(supplier),
        valuesOf(supplier)
            .flatMap(value -> Syntax.argumentsOf(value.expression()).stream().map(value::with))
            .filter(argument -> argument.expression() instanceof Expression.Lambda));
  }

  /** Returns what the method gives to the local variable that {@code code} names. */
  private static Stream<Code> valuesOf(Code code) {
    return code.expression().variableName().stream()
        .flatMap(
            name ->
                Stream.concat(
                    code.variable().flatMap(Variable::initialiser).stream(),
                    before(code, Expression.Assignment.class)
                        .filter(assignment -> Syntax.names(assignment.target(), name))
                        .map(Expression.Assignment::value)))
        .map(code::with);
  }

  /** Returns the earlier calls on a local variable, which may be its setters. */
  private static Stream<Code> callsBefore(Code code) {
    return code.variable().stream()
        .flatMap(
            local ->
                before(code, Expression.Call.class)
                    .filter(
                        call ->
                            call.scope()
                                .map(code::with)
                                .map(it -> supplierOf(it).orElse(it))
                                .filter(it -> it.expression().isName(local.name()))
                                .isPresent()))
        .map(code::with);
  }

  private static <T extends Expression> Stream<T> before(Code code, Class<T> form) {
    return CallStack.partsOf(code.in(), form)
        .filter(each -> each.site().compareTo(code.expression().site()) < 0);
  }

  /** Returns what the running caller has passed for the parameter that {@code code} names. */
  Optional<Code> argumentFor(Code code) {
    List<Variable> parameters = code.in().declaration().parameters();
    int index = code.variable().map(parameters::indexOf).orElse(-1);
    return frame.path().stream()
        .filter(step -> index >= 0 && step.description().equals(code.in().displayName()))
        .flatMap(step -> at(step.site()).stream())
        .filter(call -> Syntax.argumentsOf(call.expression()).size() == parameters.size())
        .reduce((outer, inner) -> inner)
        .map(call -> call.with(Syntax.argumentsOf(call.expression()).get(index)));
  }

  /** Returns whether the running caller has passed nothing for a varargs parameter. */
  boolean isLeftOut(Variable parameter, MethodSymbol method) {
    return frame.path().stream()
        .filter(step -> step.description().equals(method.displayName()))
        .reduce((outer, inner) -> inner)
        .flatMap(step -> at(step.site()))
        .filter(
            code ->
                code.expression() instanceof Expression.Call call
                    && call.name().equals(method.declaration().name())
                    && call.arguments().size()
                        == method.declaration().parameters().indexOf(parameter))
        .isPresent();
  }

  /** Returns the methods that a call means, if it is made on its own class, a type or a field. */
  private static Stream<MethodSymbol> helpersOf(Code code) {
    if (!(code.expression() instanceof Expression.Call call)) {
      return Stream.empty();
    }
    TypeSymbol own = code.in().owner();
    Optional<TypeSymbol> type =
        CallStack.isOnSelf(call)
            ? Optional.of(own)
            : call.scope()
                .filter(scope -> code.with(scope).variable().isEmpty())
                .flatMap(Expression::variableName)
                .flatMap(
                    name ->
                        own.fieldInScope(name)
                            .map(FieldSymbol::type)
                            .or(() -> own.resolveName(name)))
                .flatMap(JavaType::symbol);
    return type.stream()
        .flatMap(each -> each.methods(call.name(), call.arguments().size()).stream());
  }

  private static boolean isScalar(Code code) {
    return Stream.concat(
            supplierOf(code).orElse(code).variable().map(Variable::type).stream(),
            helpersOf(code).map(helper -> helper.declaration().returnType()))
        .map(
            type ->
                type.simpleName().equals("Supplier") && !type.arguments().isEmpty()
                    ? type.arguments().get(0)
                    : type)
        .anyMatch(type -> ScalarType.of(type.simpleName()) != ScalarType.UNSTATED);
  }
}

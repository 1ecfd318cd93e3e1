package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypedExpression;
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

  /** Returns the expression at {@code site}, in one of the running methods. */
  public Optional<TypedExpression> at(Site site) {
    return Syntax.expressionsAround(site, frame).stream()
        .filter(code -> code.site().equals(site))
        .findFirst()
        .map(code -> Syntax.typed(code, frame));
  }

  /** Returns {@code value}, and all that hands it on: variables, callers, helpers and suppliers. */
  public List<TypedExpression> of(TypedExpression value) {
    return closure(value, this::sourcesOf);
  }

  /**
   * Returns the parts of {@code value}, and those of the strings and numbers in it. It stops at
   * other objects: the amount of an order has nothing of the order's other fields.
   */
  public List<TypedExpression> partsOf(TypedExpression value) {
    return of(value).stream().flatMap(whole -> closure(whole, this::joinedIn).stream()).toList();
  }

  private Stream<TypedExpression> joinedIn(TypedExpression code) {
    Expression value = code.expression();
    if (value instanceof Expression.Call getter && readsObject(getter, code)) {
      return isScalar(code) ? sourcesOf(code) : Stream.empty();
    }
    boolean followed =
        isScalar(code)
            || value instanceof Expression.Lambda
            || code.local().filter(it -> it.declaration().type().isInferred()).isPresent();
    return Stream.concat(
        TreeParts.of(value).stream().map(code::part), followed ? sourcesOf(code) : Stream.empty());
  }

  /** Returns whether a call takes one property of an object, as {@code order.amount()} does. */
  private static boolean readsObject(Expression.Call call, TypedExpression code) {
    return call.arguments().isEmpty()
        && !Guess.VALUE_WRAPPER.matches(call.name())
        && call.scope()
            .filter(object ->
                !(object instanceof Expression.Call || object instanceof Expression.Binary))
            .filter(object -> !isScalar(code.part(object)))
            .isPresent();
  }

  /** Returns the parts of {@code value}, and the code that has made or filled its variables. */
  public List<TypedExpression> inputsOf(TypedExpression value) {
    return of(value).stream()
        .flatMap(whole ->
            closure(
                whole,
                code ->
                    Stream.concat(
                        Syntax.partsOf(code.expression()).stream().map(code::part), valuesOf(code)))
                .stream())
        .flatMap(code -> Stream.concat(Stream.of(code), callsBefore(code)))
        .toList();
  }

  private static List<TypedExpression> closure(
      TypedExpression start, Function<TypedExpression, Stream<TypedExpression>> next) {
    List<TypedExpression> found = new ArrayList<>(List.of(start));
    Set<Site> seen = new HashSet<>(Set.of(start.expression().site()));
    for (int index = 0; index < found.size() && index < MOST_STEPS; index++) {
      next.apply(found.get(index))
          .filter(each -> seen.add(each.expression().site()))
          .forEach(found::add);
    }
    return found;
  }

  private Stream<TypedExpression> sourcesOf(TypedExpression code) {
    Expression value = code.expression();
    if (value instanceof Expression.Cast cast) {
      return Stream.of(code.part(cast.operand()));
    } else if (value instanceof Expression.Lambda lambda && lambda.parameters().isEmpty()) {
      return StepBack.toResults(code).stream();
    } else if (value instanceof Expression.Call) {
      return Stream.concat(
          supplierOf(code).stream().flatMap(this::functionsIn),
          helpersOf(code).flatMap(helper -> StepBack.toResults(helper).stream()));
    }
    return Stream.concat(valuesOf(code), argumentFor(code).stream());
  }

  /** Returns the local variable of {@code supplier.get()}. */
  private static Optional<TypedExpression> supplierOf(TypedExpression code) {
    return Indirections.declaredSupplierOf(code).filter(holder -> holder.local().isPresent());
  }

  /** The lambda may stand in a wrapper, as in {@code memoize(() -> id)}. */
  private Stream<TypedExpression> functionsIn(TypedExpression supplier) {
    return Stream.concat(
        Stream.of(supplier),
        valuesOf(supplier)
            .flatMap(TypedExpression::arguments)
            .filter(argument -> argument.expression() instanceof Expression.Lambda));
  }

  /** Returns what the method has given before to the variable that {@code code} names. */
  private static Stream<TypedExpression> valuesOf(TypedExpression code) {
    return code.local()
        .map(local -> StepBack.toValues(local).stream().filter(value -> precedes(value, code)))
        .orElseGet(() ->
            code.ownField().stream()
                .flatMap(field ->
                    before(code, Expression.Assignment.class)
                        .filter(
                            assignment -> code.part(assignment.target()).names(field.declaration()))
                        .map(assignment -> code.part(assignment.value()))));
  }

  private static boolean precedes(TypedExpression one, TypedExpression other) {
    return one.expression().site().compareTo(other.expression().site()) < 0;
  }

  /** Returns the earlier calls on a local variable, which may be its setters. */
  private static Stream<TypedExpression> callsBefore(TypedExpression code) {
    return code.local().stream()
        .flatMap(local ->
            before(code, Expression.Call.class)
                .filter(call ->
                    call.scope()
                        .map(code::part)
                        .map(it -> supplierOf(it).orElse(it))
                        .filter(it -> it.names(local.declaration()))
                        .isPresent()))
        .map(code::part);
  }

  private static <T extends Expression> Stream<T> before(TypedExpression code, Class<T> form) {
    return code.method().stream()
        .flatMap(method -> method.find(form))
        .filter(each -> precedes(code.part(each), code));
  }

  /** Returns what the running caller has passed for the parameter that {@code code} names. */
  Optional<TypedExpression> argumentFor(TypedExpression code) {
    return code.local().stream().flatMap(this::argumentsFor).reduce((outer, inner) -> inner);
  }

  /** Returns what each running caller has passed for a parameter, outermost first. */
  Stream<TypedExpression> argumentsFor(LocalSymbol parameter) {
    return callsOf(parameter).flatMap(call -> StepBack.toArgument(parameter, call).stream());
  }

  /** Returns whether the running caller has passed nothing for a varargs parameter. */
  boolean isLeftOut(LocalSymbol parameter) {
    return callsOf(parameter)
        .reduce((outer, inner) -> inner)
        .filter(call ->
            call.expression() instanceof Expression.Call
                && call.expression().arguments().size() == parameter.index())
        .isPresent();
  }

  /** Returns the running calls of the method of a parameter, outermost first. */
  private Stream<TypedExpression> callsOf(LocalSymbol parameter) {
    return parameter.parameterOf().stream()
        .flatMap(method ->
            frame.path().stream()
                .filter(method::isCalleeOf)
                .flatMap(step -> at(step.site()).stream()));
  }

  /** Returns the methods that a call means, if it is made on its own class, a type or a field. */
  private static Stream<MethodSymbol> helpersOf(TypedExpression code) {
    boolean ofHelper =
        CallStack.isOnSelf(code.expression())
            || code.receiver()
                .filter(it -> it.expression().variableName().isPresent() && it.local().isEmpty())
                .isPresent();
    return code.expression() instanceof Expression.Call && ofHelper
        ? code.callees().stream()
        : Stream.empty();
  }

  private static boolean isScalar(TypedExpression code) {
    return Stream.concat(
            supplierOf(code).orElse(code).local().map(local -> local.declaration().type()).stream(),
            helpersOf(code).map(helper -> helper.declaration().returnType()))
        .map(type ->
            type.simpleName().equals("Supplier") && !type.arguments().isEmpty()
                ? type.arguments().get(0)
                : type)
        .anyMatch(type -> ScalarType.of(type.simpleName()) != ScalarType.UNSTATED);
  }
}

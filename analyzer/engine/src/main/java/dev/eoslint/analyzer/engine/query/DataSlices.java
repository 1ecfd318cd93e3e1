package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Computes backward data flow slices within a few classes: all expressions whose values may flow
 * into a given one, through variables, collections, arguments and results. The slices are
 * flow-insensitive, so they also hold what a later iteration of a loop or another thread assigns.
 */
public final class DataSlices {
  private static final Set<String> STORES = Set.of("accumulateAndGet", "set", "updateAndGet");

  /** Their first argument only selects the value. */
  private static final Set<String> LOOKUPS = Set.of("get", "getOrDefault", "records", "remove");

  private final List<TypeSymbol> types;
  private final Predicate<Expression.Call> isOrigin;

  /** What is stored in each variable, by its declaration. */
  private final Map<Site, List<TypedExpression>> values = new HashMap<>();

  /**
   * Reads the code of {@code types}.
   *
   * @param isOrigin the calls at which a slice ends
   */
  public DataSlices(List<TypeSymbol> types, Predicate<Expression.Call> isOrigin) {
    this.types = types;
    this.isOrigin = isOrigin;
    types.forEach(this::read);
  }

  /** Returns all expressions of the classes. */
  public Stream<TypedExpression> all() {
    return types.stream()
        .flatMap(type ->
            type.declaredMethods()
                .flatMap(method -> method.find(Expression.class))
                .map(each -> new TypedExpression(each, type)));
  }

  /** Returns the slice of {@code code}, which includes it. */
  public List<TypedExpression> of(TypedExpression code) {
    List<TypedExpression> slice = new ArrayList<>();
    add(code, slice, new HashSet<>());
    return slice;
  }

  /** Returns the methods of the classes that a call or method reference may run. */
  public Stream<MethodSymbol> targetsOf(TypedExpression call) {
    return types.stream().flatMap(TypeSymbol::declaredMethods).filter(call::mayCall);
  }

  private void add(TypedExpression code, List<TypedExpression> slice, Set<Object> followed) {
    slice.add(code);
    Expression expression = code.expression();
    List<TypedExpression> inputs = new ArrayList<>();
    List<Expression> parts = new ArrayList<>(TreeParts.of(expression));
    if (expression instanceof Expression.Call call) {
      if (isOrigin.test(call)) {
        return;
      } else if (LOOKUPS.contains(call.name()) && !call.arguments().isEmpty()) {
        parts.remove(call.arguments().get(0));
      }
      targetsOf(code)
          .filter(followed::add)
          .forEach(method -> inputs.addAll(StepBack.toResults(method)));
    } else if (expression instanceof Expression.Lambda) {
      inputs.addAll(StepBack.toResults(code));
    } else if (expression.lastName().isPresent()) {
      variableOf(code)
          .filter(followed::add)
          .ifPresent(variable -> inputs.addAll(values.getOrDefault(variable, List.of())));
    }
    parts.forEach(part -> inputs.add(new TypedExpression(part, code.in())));
    inputs.forEach(input -> add(input, slice, followed));
  }

  /** An element stands for its array. */
  private Optional<Site> variableOf(TypedExpression code) {
    return code.expression() instanceof Expression.ArrayAccess element
        ? variableOf(new TypedExpression(element.array(), code.in()))
        : code.variable().map(variable -> variable.declaration().site());
  }

  private void read(TypeSymbol type) {
    type.declaredFields().forEach(field -> store(field, field.initializer()));
    for (MethodSymbol method : type.declaredMethods().toList()) {
      method.locals().forEach(local -> store(local, local.initializer().or(local::iterable)));
      method.find(Expression.class).forEach(each -> read(each, type));
    }
  }

  private void store(VariableSymbol variable, Optional<TypedExpression> first) {
    first.ifPresent(value -> store(variable.declaration().site(), value.expression(), value.in()));
  }

  private void read(Expression code, TypeSymbol in) {
    code.assigned().ifPresent(target -> storeIn(target, code, in));
    if (!(code instanceof Expression.Call call)) {
      return;
    }
    List<Expression> arguments = call.arguments();
    TypedExpression typed = new TypedExpression(call, in);
    for (LocalSymbol parameter :
        targetsOf(typed).flatMap(target -> target.locals().stream()).toList()) {
      StepBack.toArgument(parameter, typed)
          .ifPresent(argument -> store(parameter.declaration().site(), argument.expression(), in));
    }
    for (Expression receiver : call.scope().stream().toList()) {
      if (LibraryMethod.ADDS.has(call.name()) || STORES.contains(call.name())) {
        // Of put(key, value), only the value is read back.
        boolean keyed = LibraryMethod.WRITES_MAP.has(call.name()) && arguments.size() > 1;
        arguments.stream().skip(keyed ? 1 : 0).forEach(value -> storeIn(receiver, value, in));
      }
      typed
          .arguments()
          .flatMap(this::parametersOf)
          .forEach(parameter -> store(parameter.site(), receiver, in));
    }
  }

  /** Returns the parameters of a lambda, or of the method in {@code this::method}. */
  private Stream<Variable> parametersOf(TypedExpression function) {
    if (function.expression() instanceof Expression.MethodReference) {
      return targetsOf(function).flatMap(it -> it.declaration().parameters().stream());
    }
    return function.expression() instanceof Expression.Lambda it
        ? it.parameters().stream()
        : Stream.empty();
  }

  private void storeIn(Expression target, Expression value, TypeSymbol in) {
    variableOf(new TypedExpression(target, in)).ifPresent(variable -> store(variable, value, in));
  }

  private void store(Site variable, Expression value, TypeSymbol in) {
    values
        .computeIfAbsent(variable, first -> new ArrayList<>())
        .add(new TypedExpression(value, in));
  }
}

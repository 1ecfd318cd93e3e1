package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the strings that code stores in a field. The code that fills an outbox uses no Kafka client
 * and is never executed, so this goes backward from the assignments to the callers.
 */
final class StoredValues {
  /** Bounds the fields, parameters and variables that are followed for one field. */
  private static final int MOST_STEPS = 200;

  private final Engine engine;
  private final State state;
  private final Set<Variable> followed = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Value> found = new ArrayList<>();

  StoredValues(Engine engine, State state) {
    this.engine = engine;
    this.state = state;
  }

  /** Returns one of the values that are stored in {@code field}; unknown if none is seen. */
  Value of(FieldSymbol field) {
    addStoredIn(field);
    return Value.oneOf(found);
  }

  private boolean follows(Variable variable) {
    if (followed.size() >= MOST_STEPS) {
      found.add(Value.unknown());
      return false;
    }
    return followed.add(variable);
  }

  private void addStoredIn(FieldSymbol field) {
    if (!follows(field.declaration())) {
      return;
    }
    field
        .declaration()
        .initialiser()
        .filter(value -> !value.isNull())
        .ifPresent(value -> found.add(evaluated(value, field.owner())));
    for (MethodSymbol method : users(field.owner())) {
      method
          .find(Expression.Assignment.class)
          .filter(assignment -> method.part(assignment.target()).mayName(field))
          .forEach(assignment -> add(assignment.value(), method));
    }
  }

  private void add(Expression value, MethodSymbol in) {
    if (value instanceof Expression.Call call
        && call.name().equals("requireNonNull")
        && !call.arguments().isEmpty()) {
      add(call.arguments().get(0), in);
    } else if (!value.isNull() && !addVariable(value, in)) {
      found.add(evaluated(value, in.owner()));
    }
  }

  /**
   * Follows a parameter, a local variable or the field of a builder, and returns whether {@code
   * value} is one.
   */
  private boolean addVariable(Expression value, MethodSymbol in) {
    LocalSymbol local = in.part(value).local().orElse(null);
    if (local == null) {
      Optional<FieldSymbol> ofBuilder =
          in.part(value)
              .ownField()
              .filter(field -> Guess.BUILDER_TYPE.matches(field.owner().declaration().name()));
      ofBuilder.ifPresent(this::addStoredIn);
      return ofBuilder.isPresent();
    }
    List<TypedExpression> values = StepBack.toValues(local);
    if (local.parameterOf().isPresent()) {
      addArguments(local.parameterOf().get(), local.index());
      return true;
    }
    if (follows(local.declaration())) {
      values.forEach(each -> add(each.expression(), in));
    }
    return !values.isEmpty();
  }

  private void addArguments(MethodSymbol callee, int index) {
    Method declared = callee.declaration();
    if (!follows(declared.parameters().get(index))) {
      return;
    }
    for (MethodSymbol caller : users(callee.owner())) {
      argumentsOfCalls(callee, caller)
          .filter(arguments -> arguments.size() == declared.parameters().size())
          .forEach(arguments -> add(arguments.get(index), caller));
    }
  }

  private static Stream<List<Expression>> argumentsOfCalls(
      MethodSymbol callee, MethodSymbol caller) {
    return Stream.concat(
        caller
            .partsOf(Expression.class)
            .filter(code -> code.mayCall(callee))
            .map(code -> code.expression().arguments()),
        caller
            .find(Statement.ConstructorCall.class)
            .filter(any ->
                callee.declaration().isConstructor()
                    && caller.owner().lineage().contains(callee.owner()))
            .map(Statement.ConstructorCall::arguments));
  }

  /** Returns the methods that may use a member of {@code type}. */
  private static List<MethodSymbol> users(TypeSymbol type) {
    JavaProject project = type.project();
    return type.outer().orElse(type).lineage().stream()
        .flatMap(known -> project.filesContaining(known.declaration().name()).stream())
        .distinct()
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(TypeSymbol::declaredMethods)
        .filter(method -> method.declaration().body().isPresent())
        .toList();
  }

  /** Constants need no object; an injected property needs the bean that holds it. */
  private Value evaluated(Expression value, TypeSymbol in) {
    if (!onlyReads(value)) {
      return Value.unknown();
    }
    Frame frame = Frame.startup(in, new AbstractValue.Null());
    Value constant = engine.evaluate(value, in, state, frame).asValue();
    if (constant.isConstantInProcess()) {
      return constant;
    }
    Site site = value.site();
    Statement.Block body =
        new Statement.Block(site, List.of(new Statement.Return(site, Optional.of(value))));
    Method getter =
        new Method(
            site,
            site,
            "storedValue",
            List.of(),
            false,
            new TypeName(site, "String", List.of(), 0),
            Optional.of(body),
            Set.of(Method.GENERATED),
            List.of());
    State trial = state.fork();
    return engine
        .invoke(
            new MethodSymbol(in, getter),
            engine.singleton(in, trial),
            List.of(),
            trial,
            frame,
            site)
        .asValue();
  }

  /** Other calls could send or write, which the code that reads the row does not do. */
  private static boolean onlyReads(Expression value) {
    if (value instanceof Expression.Call call) {
      return call.arguments().isEmpty() && call.scope().filter(StoredValues::onlyReads).isPresent();
    }
    return value instanceof Expression.Binary joined
        ? onlyReads(joined.left()) && onlyReads(joined.right())
        : value instanceof Expression.Literal
            || value instanceof Expression.This
            || value.lastName().isPresent();
  }
}

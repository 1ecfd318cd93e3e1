package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.jdk.GenericResults;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Interprets method call expressions and method references. It evaluates the receiver and
 * arguments, works out whether the call is static, virtual, on {@code super} or unqualified, and
 * hands it to {@link Dispatch} or {@link LibraryCalls}.
 */
record Calls(Interpreter interpreter) {

  AbstractValue call(Expression.Call call, ExecutionContext at) {
    AbstractValue result =
        interpreter.recorder().call(call.site(), call.name(), at.frame(), () -> make(call, at));
    new EagerSuppliers(interpreter).made(call, result, at);
    return result.returnedBy(call.site());
  }

  private AbstractValue make(Expression.Call call, ExecutionContext at) {
    if (call.scope().isEmpty()) {
      return callWithoutScope(call, at);
    }
    Expression scope = call.scope().get();
    if (scope instanceof Expression.Super parent) {
      return callSuper(parent, evaluated(call, at), at);
    }
    Optional<JavaType> type = interpreter.names().typeMeant(scope, at);
    if (type.isPresent()) {
      EvaluatedCall evaluated = evaluated(call, at);
      return withTerm(callStatic(type.get(), evaluated, at), call.name(), evaluated.arguments());
    }
    ExecutionContext before = isAwaited(call) ? at.with(at.frame().awaited()) : at;
    AbstractValue value = interpreter.evaluate(scope, before);
    Sequences.declareUnseen(value, () -> interpreter.declaredType(scope, at), at.state());
    Strategies strategies = new Strategies(interpreter);
    AbstractValue receiver =
        value instanceof AbstractValue.Null
            ? new UnsetClients(interpreter).heldBy(scope, at).orElse(value)
            : asDeclared(scope, value, at);
    EvaluatedCall evaluated = strategies.withKeyedValue(call, receiver, evaluated(call, at), at);
    if (!at.state().isReachable()) {
      return AbstractValue.opaque();
    }
    if (!(receiver instanceof AbstractValue.Reference)) {
      ImplicitExceptions.mayThrow("NullPointerException", at);
    }
    Optional<Boolean> swapped = AtomicFlags.beforeSwap(call, at);
    GetterInvalidation.forget(call, receiver, at);
    AtomicFlags.noteSetter(call, evaluated.arguments(), at);
    AbstractValue target =
        new UnseenSettings(interpreter).receiverOf(evaluated, scope, receiver, at);
    AbstractValue result =
        defaultMethodOfLambda(scope, target, evaluated, at)
            .or(() -> new EmptyIterations(interpreter).call(call, target, at))
            .orElseGet(() -> interpreter.dispatch().call(target, evaluated, at))
            .returnedBy(
                receiver
                    .lostAt()
                    .filter(lost -> !call.site().contains(lost))
                    .orElseGet(call::site));
    AtomicFlags.afterSwap(call, at.state());
    if (swapped.isPresent()) {
      return AbstractValue.known(swapped.get().toString(), call.site())
          .withSources(result.sources());
    }
    AbstractValue typed =
        withTerm(withDeclaredType(result, call, receiver, at), call.name(), receiver, evaluated);
    return Selections.ofResult(
        strategies.named(scope, receiver, evaluated, typed, at), receiver, evaluated, at.state());
  }

  /** Gives the result of a method a term, unless its code has returned a value that has one. */
  private static AbstractValue withTerm(
      AbstractValue result, String method, AbstractValue receiver, EvaluatedCall call) {
    if (!(result instanceof AbstractValue.Opaque) || result.term().isPresent()) {
      return result;
    } else if (call.arguments().isEmpty()) {
      return result.withTerm(Term.ofMember(receiver, method));
    }
    return withTerm(
        result, method, Stream.concat(Stream.of(receiver), call.arguments().stream()).toList());
  }

  private static AbstractValue withTerm(
      AbstractValue result, String method, List<AbstractValue> operands) {
    return result instanceof AbstractValue.Opaque && result.term().isEmpty() && !operands.isEmpty()
        ? result.withTerm(Term.ofCall(method, operands))
        : result;
  }

  /**
   * Returns a receiver with the type of its expression, if its value has lost that of the project,
   * as after a generic lookup or where many paths meet. The call then goes to the implementations.
   */
  private AbstractValue asDeclared(Expression written, AbstractValue value, ExecutionContext at) {
    if (!(value instanceof AbstractValue.Opaque opaque)
        || opaque.type().filter(type -> !type.isVague()).isPresent()
        || !(at.frame().isStartup() || interpreter.relevance().isWatched(at))) {
      return value;
    }
    return interpreter
        .declaredType(written, at)
        .filter(type -> type.arrayDepth() == 0 && type.symbol().isPresent())
        .filter(type ->
            !at.frame().isStartup() || !interpreter.callTargets().rivalBeans(type).isEmpty())
        .<AbstractValue>map(type -> opaque.as(Optional.of(type)))
        .orElse(value);
  }

  /** What is taken from a container has the type that the container's variable declares. */
  private AbstractValue withDeclaredType(
      AbstractValue result, Expression.Call call, AbstractValue receiver, ExecutionContext at) {
    Expression scope = call.scope().orElseThrow();
    Sequences.declareView(
        result,
        () ->
            declaredType(scope, receiver, at)
                .flatMap(container -> GenericResults.of(container, call.name())),
        at.state());
    return result instanceof AbstractValue.Opaque opaque && lacksType(opaque)
        ? declaredType(scope, receiver, at)
            .flatMap(container -> GenericResults.of(container, call.name()))
            .<AbstractValue>map(known -> opaque.as(Optional.of(known)))
            .orElse(result)
        : result;
  }

  /** A lambda does not know its interface, but the variable that holds it does. */
  private Optional<AbstractValue> defaultMethodOfLambda(
      Expression scope, AbstractValue receiver, EvaluatedCall call, ExecutionContext at) {
    return at.state()
        .object(receiver, Closure.class)
        .flatMap(lambda -> interpreter.declaredType(scope, at))
        .flatMap(JavaType::symbol)
        .flatMap(type -> interpreter.dispatch().enter(type, receiver, call, at));
  }

  /** A type variable says nothing, and the view of a map outside the heap is a set of anything. */
  private static boolean lacksType(AbstractValue.Opaque value) {
    return value
        .type()
        .filter(type ->
            !type.isVariable() && (!type.is("java.util.Set") || !type.arguments().isEmpty()))
        .isEmpty();
  }

  /**
   * A collection in the heap does not know its type arguments, but the variable that holds it does.
   */
  private Optional<JavaType> declaredType(
      Expression written, AbstractValue value, ExecutionContext at) {
    return value
        .typeIfOpaque()
        .filter(type -> !type.arguments().isEmpty())
        .or(() -> written.variableName().flatMap(name -> interpreter.declaredType(written, at)));
  }

  private EvaluatedCall evaluated(Expression.Call call, ExecutionContext at) {
    List<Expression> written =
        LibraryMethod.FOR_EACH.has(call.name())
            ? call.arguments().stream().map(Calls::withoutResult).toList()
            : call.arguments();
    return evaluated(call.name(), written, call.site(), at);
  }

  /** The body of {@code forEach(x -> f(x))} is a statement, whose result is dropped. */
  private static Expression withoutResult(Expression action) {
    return action instanceof Expression.Lambda lambda
            && lambda.body() instanceof Statement.ExpressionStatement body
        ? new Expression.Lambda(
            lambda.site(), lambda.parameters(), new Statement.Block(body.site(), List.of(body)))
        : action;
  }

  EvaluatedCall evaluated(String name, List<Expression> written, Site site, ExecutionContext at) {
    List<AbstractValue> arguments = interpreter.evaluateAll(written, at);
    AtomicFlags.forgetGiven(written, at);
    PassedFlags.offer(written, site, interpreter, at);
    return new EvaluatedCall(
        name, arguments, site, index -> interpreter.declaredType(written.get(index), at));
  }

  /** {@code executor.submit(task).get()}: the next task starts when this one has ended. */
  private static boolean isAwaited(Expression.Call call) {
    return (LibraryMethod.JOINS.has(call.name()) || call.name().equals("resultNow"))
        && call.scope().filter(Expression.Call.class::isInstance).isPresent();
  }

  private AbstractValue callWithoutScope(Expression.Call written, ExecutionContext at) {
    EvaluatedCall call = evaluated(written, at);
    if (!at.state().isReachable()) {
      return AbstractValue.opaque();
    }
    return interpreter
        .enclosingInstances()
        .first(at, each -> callMember(each, call, at))
        .or(() -> staticallyImported(call, at))
        .orElseGet(
            () -> interpreter.libraryCalls().call(Optional.empty(), Optional.empty(), call, at));
  }

  private Optional<AbstractValue> callMember(
      EnclosingInstances.Enclosing scope, EvaluatedCall call, ExecutionContext at) {
    // A private or static method is not overridden.
    boolean virtual =
        choose(scope.type(), call, at)
            .filter(method ->
                method.declaration().isStatic()
                    || method.declaration().modifiers().contains("private"))
            .isEmpty();
    return interpreter
        .dispatch()
        .enter(
            virtual ? dynamicType(scope.self(), scope.type(), at) : scope.type(),
            scope.self(),
            call,
            at)
        .or(() -> callOfEnum(scope.type(), call, at))
        .or(() ->
            CollectionInitialisers.mayInherit(scope, call.name(), at.state())
                ? interpreter.libraryCalls().askSuperTypes(scope.type(), scope.self(), call, at)
                : Optional.empty());
  }

  private static TypeSymbol dynamicType(
      AbstractValue self, TypeSymbol declared, ExecutionContext at) {
    return at.state()
        .object(self, Instance.class)
        .map(Instance::type)
        .filter(type -> type.lineage().contains(declared))
        .orElse(declared);
  }

  private Optional<AbstractValue> staticallyImported(EvaluatedCall call, ExecutionContext at) {
    for (JavaFile.Import declared : at.frame().type().file().imports()) {
      if (!declared.mayImportMember(call.name())) {
        continue;
      }
      Optional<TypeSymbol> symbol =
          interpreter.project().type(declared.memberOwner(), at.frame().type().file());
      if (symbol.isPresent()) {
        Optional<AbstractValue> result =
            enterStatic(symbol.get(), call, at).or(() -> callOfEnum(symbol.get(), call, at));
        if (result.isPresent()) {
          return result;
        }
      } else if (!declared.onDemand()) {
        return Optional.of(callLibrary(JavaType.library(declared.memberOwner()), call, at));
      }
    }
    return Optional.empty();
  }

  private Optional<MethodSymbol> choose(TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    return interpreter.callTargets().choose(type, call, at.state());
  }

  private Optional<AbstractValue> enterStatic(
      TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    return interpreter.dispatch().enter(type, new AbstractValue.Null(), call, at);
  }

  private AbstractValue callLibrary(JavaType type, EvaluatedCall call, ExecutionContext at) {
    return interpreter.libraryCalls().call(Optional.of(type), Optional.empty(), call, at);
  }

  private AbstractValue callSuper(
      Expression.Super written, EvaluatedCall call, ExecutionContext at) {
    TypeSymbol type = at.frame().type();
    AbstractValue self = at.frame().self();
    for (JavaType parent :
        written.qualifier().flatMap(type::resolveName).map(List::of).orElseGet(type::superTypes)) {
      Optional<AbstractValue> result =
          parent.symbol().flatMap(symbol -> interpreter.dispatch().enter(symbol, self, call, at));
      if (result.isPresent()) {
        return result.get();
      }
    }
    return interpreter
        .libraryCalls()
        .askSuperTypes(type, self, call, at)
        .orElseGet(() -> {
          // A clone shares what its original holds.
          Escapes.share(self, at.state());
          interpreter.notFollowed(
              UnfollowedCall.Reason.NOT_IN_VIEW,
              type.superTypes().stream().findFirst(),
              Optional.empty(),
              call,
              at);
          return AbstractValue.opaque();
        });
  }

  private AbstractValue callStatic(JavaType type, EvaluatedCall call, ExecutionContext at) {
    if (type.symbol().isEmpty()) {
      return callLibrary(type, call, at);
    }
    TypeSymbol symbol = type.symbol().get();
    return enumConstant(symbol, call, at)
        .or(() -> enterStatic(symbol, call, at))
        .or(() -> interpreter.enumConstants().values(symbol, call, at))
        .orElseGet(() -> withEnumType(callLibrary(type, call, at), symbol, call.name()));
  }

  /** Returns the result of {@code values()} or {@code valueOf(name)}, written without the type. */
  private Optional<AbstractValue> callOfEnum(
      TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    return enumConstant(type, call, at)
        .or(() -> interpreter.enumConstants().values(type, call, at));
  }

  /** The compiler gives each enum {@code valueOf} and {@code values}. */
  private static AbstractValue withEnumType(AbstractValue result, TypeSymbol type, String method) {
    return !type.declaration().enumConstants().isEmpty()
            && (method.equals("valueOf") || method.equals("values"))
        ? new AbstractValue.Opaque(
            Optional.of(JavaType.of(type).withArrayDepth(method.equals("values") ? 1 : 0)),
            result.sources())
        : result;
  }

  /** Returns the constant that {@code Status.valueOf("OPEN")} looks up. */
  private Optional<AbstractValue> enumConstant(
      TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    if (!call.name().equals("valueOf") || call.arguments().size() != 1) {
      return Optional.empty();
    }
    return call.arguments()
        .get(0)
        .text()
        .filter(type::hasEnumConstant)
        .map(name -> interpreter.enumConstants().constant(type, name, at));
  }

  /** Calls the method that {@code reference} names. */
  AbstractValue refer(
      Expression.MethodReference reference, List<AbstractValue> arguments, ExecutionContext at) {
    EvaluatedCall call = new EvaluatedCall(reference.name(), arguments, reference.site());
    Optional<JavaType> type = interpreter.names().typeMeant(reference.scope(), at);
    if (reference.scope() instanceof Expression.Super parent) {
      return callSuper(parent, call, at);
    } else if (type.isEmpty()) {
      AbstractValue receiver =
          at.state()
              .variable(Closures.BOUND_RECEIVER)
              .orElseGet(() -> interpreter.evaluate(reference.scope(), at));
      return interpreter.dispatch().call(receiver, call, at);
    } else if (reference.name().equals("new")) {
      return new Creations(interpreter)
          .create(
              type.get(),
              new EvaluatedCall(Method.CONSTRUCTOR, arguments, reference.site()),
              at.frame().self(),
              at);
    } else if (arguments.isEmpty() || !takesReceiver(type.get(), call, at)) {
      return callStatic(type.get(), call, at);
    }
    AbstractValue receiver =
        interpreter.symbolicInputs().materialise(arguments.get(0), type.get(), at.state());
    EvaluatedCall rest =
        new EvaluatedCall(
            reference.name(), arguments.subList(1, arguments.size()), reference.site());
    AbstractValue result = interpreter.dispatch().call(receiver, rest, at);
    // Entry::getValue gives what the type arguments of the entry say.
    AbstractValue typed =
        result instanceof AbstractValue.Opaque opaque && lacksType(opaque)
            ? receiver
                .typeIfOpaque()
                .flatMap(container -> GenericResults.of(container, rest.name()))
                .<AbstractValue>map(known -> opaque.as(Optional.of(known)))
                .orElse(result)
            : result;
    return Selections.ofResult(typed, receiver, rest, at.state());
  }

  /** Returns whether the first argument of {@code Order::key} is what the method is called on. */
  private boolean takesReceiver(JavaType type, EvaluatedCall call, ExecutionContext at) {
    return type.symbol()
        .map(symbol ->
            choose(symbol, call, at).filter(method -> method.declaration().isStatic()).isEmpty())
        .orElseGet(() ->
            call.arguments().size() == 1
                ? !type.is("java.util.Objects")
                    && !LibraryName.CONVERTING_METHOD.matches(call.name())
                : LibraryMethod.WRITES_MAP.has(call.name())
                    && at.state().object(call.arguments().get(0), ConfigMap.class).isPresent());
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.checker.program.LibraryMethod;
import dev.eoslint.analyzer.engine.dispatch.CallTargets;
import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.jdk.GenericResults;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Evaluates calls as they are written: what they are made on, and with which arguments. */
record Calls(Interpreter interpreter) {

  AbstractValue call(Expression.Call call, ExecutionContext at) {
    return interpreter.recorder().call(call.site(), call.name(), at.frame(), () -> make(call, at));
  }

  private AbstractValue make(Expression.Call call, ExecutionContext at) {
    if (call.scope().isEmpty()) {
      return callWithoutScope(call, at);
    }
    Expression scope = call.scope().get();
    if (scope instanceof Expression.Super) {
      return callSuper(evaluated(call, at), at);
    }
    Optional<JavaType> type = interpreter.names().typeMeant(scope, at);
    if (type.isPresent()) {
      return callStatic(type.get(), evaluated(call, at), at);
    }
    ExecutionContext before = isAwaited(call) ? at.with(at.frame().awaited()) : at;
    AbstractValue value = interpreter.evaluate(scope, before);
    AbstractValue receiver =
        value instanceof AbstractValue.Null
            ? new UnsetClients(interpreter).heldBy(scope, at).orElse(value)
            : value;
    EvaluatedCall evaluated = evaluated(call, at);
    if (!at.state().isReachable()) {
      return AbstractValue.opaque();
    }
    AtomicFlags.noteSetter(call, evaluated.arguments(), at);
    AbstractValue target =
        new UnseenSettings(interpreter).receiverOf(evaluated, scope, receiver, at);
    AbstractValue result = interpreter.dispatch().call(target, evaluated, at);
    return result instanceof AbstractValue.Opaque opaque && lacksType(opaque)
        ? declaredType(scope, receiver, at)
            .flatMap(container -> GenericResults.of(container, call.name()))
            .<AbstractValue>map(
                known ->
                    new AbstractValue.Opaque(Optional.of(known), opaque.sources(), opaque.reply()))
            .orElse(result)
        : result;
  }

  /** The view of a map that is not in the heap is a set of anything. */
  private static boolean lacksType(AbstractValue.Opaque value) {
    return value
        .type()
        .filter(type -> !type.is("java.util.Set") || !type.arguments().isEmpty())
        .isEmpty();
  }

  /**
   * A collection in the heap does not know its type arguments, but the field that holds it does.
   */
  private static Optional<JavaType> declaredType(
      Expression written, AbstractValue value, ExecutionContext at) {
    String field = "";
    if (written instanceof Expression.Name name
        && at.state().variable(name.identifier()).isEmpty()) {
      field = name.identifier();
    } else if (written instanceof Expression.Select select
        && select.scope() instanceof Expression.This) {
      field = select.name();
    }
    Optional<JavaType> ofValue = value.typeIfOpaque().filter(type -> !type.arguments().isEmpty());
    return ofValue.isPresent() || field.isEmpty()
        ? ofValue
        : at.frame()
            .type()
            .fieldInScope(field)
            .map(declared -> Fields.typeOf(declared, at.frame().self(), at.state()));
  }

  private EvaluatedCall evaluated(Expression.Call call, ExecutionContext at) {
    List<Expression> written =
        LibraryMethod.FOR_EACH.has(call.name())
            ? call.arguments().stream().map(Calls::withoutResult).toList()
            : call.arguments();
    return new EvaluatedCall(call.name(), arguments(written, at), call.site());
  }

  /** The body of {@code forEach(x -> f(x))} is a statement, whose result is dropped. */
  private static Expression withoutResult(Expression action) {
    return action instanceof Expression.Lambda lambda
            && lambda.body() instanceof Statement.ExpressionStatement body
        ? new Expression.Lambda(
            lambda.site(), lambda.parameters(), new Statement.Block(body.site(), List.of(body)))
        : action;
  }

  private List<AbstractValue> arguments(List<Expression> written, ExecutionContext at) {
    List<AbstractValue> arguments = interpreter.evaluateAll(written, at);
    AtomicFlags.forgetGiven(written, at);
    return arguments;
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
    return choose(dynamicType(scope.self(), scope.type(), at), call, at)
        .map(method -> interpreter.dispatch().enter(method, scope.self(), call, at))
        .or(() -> interpreter.libraryCalls().askSuperTypes(scope.type(), scope.self(), call, at));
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
        Optional<MethodSymbol> method = choose(symbol.get(), call, at);
        if (method.isPresent()) {
          return Optional.of(enterStatic(method.get(), call, at));
        }
      } else if (!declared.onDemand()) {
        return Optional.of(callLibrary(JavaType.library(declared.memberOwner()), call, at));
      }
    }
    return Optional.empty();
  }

  /** Of overloads that fit equally well, a method rather calls another one than itself. */
  private Optional<MethodSymbol> choose(TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    List<MethodSymbol> overloads = type.methods(call.name(), call.arguments().size());
    Optional<MethodSymbol> running = at.frame().method();
    return CallTargets.best(
        overloads.size() < 2
            ? overloads
            : overloads.stream()
                .sorted(Comparator.comparing(each -> running.filter(each::equals).isPresent()))
                .toList(),
        call.arguments(),
        at.state());
  }

  private AbstractValue enterStatic(MethodSymbol method, EvaluatedCall call, ExecutionContext at) {
    return interpreter.dispatch().enter(method, new AbstractValue.Null(), call, at);
  }

  private AbstractValue callLibrary(JavaType type, EvaluatedCall call, ExecutionContext at) {
    return interpreter.libraryCalls().call(Optional.of(type), Optional.empty(), call, at);
  }

  private AbstractValue callSuper(EvaluatedCall call, ExecutionContext at) {
    TypeSymbol type = at.frame().type();
    AbstractValue self = at.frame().self();
    for (JavaType parent : type.superTypes()) {
      Optional<MethodSymbol> method = parent.symbol().flatMap(symbol -> choose(symbol, call, at));
      if (method.isPresent()) {
        return interpreter.dispatch().enter(method.get(), self, call, at);
      }
    }
    return interpreter
        .libraryCalls()
        .askSuperTypes(type, self, call, at)
        .orElseGet(
            () -> {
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
        .or(() -> choose(symbol, call, at).map(method -> enterStatic(method, call, at)))
        .orElseGet(() -> callLibrary(type, call, at));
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

  AbstractValue create(Expression.Creation creation, ExecutionContext at) {
    return interpreter
        .recorder()
        .call(creation.site(), Method.CONSTRUCTOR, at.frame(), () -> instantiate(creation, at));
  }

  private AbstractValue instantiate(Expression.Creation creation, ExecutionContext at) {
    List<AbstractValue> arguments = arguments(creation.arguments(), at);
    JavaType type = at.frame().type().resolve(creation.type());
    if (creation.body().isPresent()) {
      return createAnonymous(creation, type, arguments, at);
    }
    if (type.symbol().isPresent()) {
      at.exits().throwsFrom(Thrown.UNCHECKED, at.state());
    }
    return construct(type, arguments, creation.site(), at);
  }

  private AbstractValue construct(
      JavaType type, List<AbstractValue> arguments, Site site, ExecutionContext at) {
    return type.symbol()
        .map(symbol -> interpreter.construction().create(symbol, arguments, site, Map.of(), at))
        .orElseGet(
            () -> callLibrary(type, new EvaluatedCall(Method.CONSTRUCTOR, arguments, site), at));
  }

  /** The body of an anonymous class is a project type; what it extends may be a library type. */
  private AbstractValue createAnonymous(
      Expression.Creation creation,
      JavaType type,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    TypeSymbol body = at.frame().type().inner(creation.body().orElseThrow());
    if (type.symbol().isEmpty()) {
      EvaluatedCall call = new EvaluatedCall(Method.CONSTRUCTOR, arguments, creation.site());
      Optional<AbstractValue> object =
          interpreter
              .libraryCalls()
              .ask(Optional.of(type), Optional.empty(), call, at)
              .filter(AbstractValue.Reference.class::isInstance);
      if (object.isPresent()) {
        interpreter.construction().initialiseAnonymous(body, object.get(), at);
        return object.get();
      }
    }
    return interpreter
        .construction()
        .create(body, arguments, creation.site(), at.state().locals().variables(), at);
  }

  /** Calls the method that {@code reference} names. */
  AbstractValue refer(
      Expression.MethodReference reference, List<AbstractValue> arguments, ExecutionContext at) {
    EvaluatedCall call = new EvaluatedCall(reference.name(), arguments, reference.site());
    Optional<JavaType> type = interpreter.names().typeMeant(reference.scope(), at);
    if (type.isEmpty()) {
      AbstractValue receiver = interpreter.evaluate(reference.scope(), at);
      return interpreter.dispatch().call(receiver, call, at);
    } else if (reference.name().equals("new")) {
      return construct(type.get(), arguments, reference.site(), at);
    } else if (arguments.isEmpty() || !takesReceiver(type.get(), call, at)) {
      return callStatic(type.get(), call, at);
    }
    AbstractValue receiver =
        interpreter
            .symbolicInputs()
            .materialise(arguments.get(0), type.get(), at.state(), at.frame());
    EvaluatedCall rest =
        new EvaluatedCall(
            reference.name(), arguments.subList(1, arguments.size()), reference.site());
    return interpreter.dispatch().call(receiver, rest, at);
  }

  /** Returns whether the first argument of {@code Order::key} is what the method is called on. */
  private boolean takesReceiver(JavaType type, EvaluatedCall call, ExecutionContext at) {
    return type.symbol()
        .map(
            symbol ->
                choose(symbol, call, at)
                    .filter(method -> method.declaration().isStatic())
                    .isEmpty())
        .orElseGet(() -> call.arguments().size() == 1 && !type.is("java.util.Objects"));
  }
}

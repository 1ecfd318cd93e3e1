package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.jdk.ComposedFunctions;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.MethodReferences;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Widening;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.witness.Condition;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates and calls function values: lambdas, method references, and objects that implement a
 * functional interface. It runs them as the library's {@link Timing} says: once, repeatedly,
 * perhaps, or on another thread.
 */
record Closures(Interpreter interpreter) {

  /** The methods of the functional interfaces of the JDK. */
  private static final Set<String> OF_FUNCTIONS =
      Set.of("run", "call", "accept", "apply", "get", "test", "compare", "onCompletion");

  /** The variable in which a method reference keeps what it was taken from. */
  static final String BOUND_RECEIVER = "bound receiver";

  /** Evaluates a lambda or a method reference. */
  AbstractValue create(Expression code, ExecutionContext at) {
    AtomicFlags.forgetSet(code, at);
    Map<String, AbstractValue> captured = at.state().locals().variables();
    if (code instanceof Expression.MethodReference reference
        && reference.scope().dottedName().isEmpty()
        && !(reference.scope() instanceof Expression.TypeExpression)) {
      captured = Map.of(BOUND_RECEIVER, interpreter.evaluate(reference.scope(), at));
    }
    return at.state().reference(new Closure(code, captured, at.frame().self(), at.frame().type()));
  }

  /** Runs what {@code closure} refers to. */
  AbstractValue run(
      AbstractValue closure, List<AbstractValue> arguments, ExecutionContext at, Timing timing) {
    return run(closure, arguments, at, timing, false);
  }

  /**
   * As above; {@code wrapped} says that the code uses the result of the unknown call that runs it.
   */
  AbstractValue run(
      AbstractValue closure,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Timing timing,
      boolean wrapped) {
    boolean detached = timing == Timing.ELSEWHERE || timing == Timing.UNKNOWN;
    if (timing == Timing.IN_PLACE) {
      return apply(closure, arguments, at);
    }
    boolean joined =
        timing == Timing.ELSEWHERE
            && JoinedTasks.isJoined(at.state().creationOfCode(closure), at.frame());
    if (detached && !joined && interpreter.beans().hasStarted(at.frame())) {
      if (timing == Timing.UNKNOWN) {
        doubtCapturedMaps(closure, at.state());
      }
      return AbstractValue.opaque();
    }
    if (detached) {
      Escapes.shareCaptured(closure, at.state());
    }
    State path = at.state().fork();
    if (detached) {
      Exits ends = Exits.uncaught();
      Frame elsewhere =
          interpreter
              .relevance()
              .handedOver(
                  timing == Timing.UNKNOWN
                      ? at.frame().calledBack()
                      : JoinedTasks.frameOf(path.creationOfCode(closure), at.frame()),
                  at);

      interpreter.laterChanges().forgetFlags(ownerOf(closure, path), path);
      AbstractValue result =
          apply(
              closure,
              orGuessed(arguments, closure, at),
              new ExecutionContext(path, elsewhere, ends));
      if (wrapped && path.isReachable() && QueryDecisions.isAnswer(result, path)) {
        // A query is of no use unless its caller waits for the answer.
        at.goOn(List.of(at.state().fork(), path));
        return result;
      }
      Escapes.escape(result, path);
      Escapes.afterTask(path, at.state());
      new ExecutionEndNotifier(interpreter).taskEnded(at, path, ends, elsewhere);
      if (path.isReachable()) {
        at.state().protocol().afterTask(path.protocol());
        if (timing == Timing.UNKNOWN || joined) {
          at.state().adoptSettings(path, joined);
        }
      }
      return AbstractValue.opaque();
    }
    ExecutionContext perhaps =
        timing == Timing.MAYBE ? at.with(at.frame().inScope(new Frame.PerhapsRun())) : at;
    List<AbstractValue> given =
        timing == Timing.REPEATEDLY ? orGuessed(arguments, closure, at) : arguments;
    if (timing == Timing.REPEATEDLY) {
      Witnesses.firstTest(Condition.hidden(), false, at.state());
    } else {
      Witnesses.branch(Condition.hidden(), path, at.state());
    }
    AbstractValue result = apply(closure, given, perhaps.with(path));
    if (timing == Timing.REPEATEDLY) {
      result = repeat(closure, given, result, at.state(), at.with(path));
    }
    at.goOn(List.of(at.state().fork(), path));
    return result;
  }

  /** Runs the later rounds of a function as those of a loop, and returns what any round yields. */
  private AbstractValue repeat(
      AbstractValue closure,
      List<AbstractValue> arguments,
      AbstractValue first,
      State before,
      ExecutionContext at) {
    List<AbstractValue> results = new ArrayList<>(List.of(first));
    State start = before;
    while (at.state().isReachable()
        && results.size() < Widening.MOST_ROUNDS
        && ((results.size() == 1 && interpreter.rounds().repeat(at.state()))
            || (Widening.widen(start, at.state()) && interpreter.isThorough(at)))) {
      start = at.state().fork();
      Witnesses.laterTest(Condition.hidden(), false, () -> true, start);
      if (!(first instanceof AbstractValue.Opaque || first instanceof AbstractValue.Null)) {
        // A stream may stop at such an answer, as allMatch does.
        Witnesses.doubt(at.state());
      }
      Witnesses.laterTest(Condition.hidden(), true, () -> true, at.state());
      LaterElements.ofElement(arguments, at.state());
      results.add(interpreter.rounds().again(() -> apply(closure, arguments, at)));
    }
    Witnesses.laterTest(Condition.hidden(), false, () -> true, at.state());
    if (results.size() > 1) {
      at.goOn(List.of(at.state().fork(), start));
    }
    return Sequences.anyOf(results, at.state());
  }

  /**
   * Where it is not known what a library passes, a method reference gets what its method takes.
   * Outside a pipeline that would make main the caller of each handler that it gives to a server.
   */
  private static List<AbstractValue> orGuessed(
      List<AbstractValue> arguments, AbstractValue function, ExecutionContext at) {
    return at.state()
        .object(function, Closure.class)
        .filter(any -> arguments.isEmpty() && at.frame().isWatched())
        .map(closure -> MethodReferences.arities(closure, List.of(0, 1, 2), at.state()).get(0))
        .map(count -> Collections.nCopies(count, AbstractValue.opaque()))
        .orElse(arguments);
  }

  /** A function that is not run again may still add to the maps that it captures. */
  private static void doubtCapturedMaps(AbstractValue function, State state) {
    for (Closure closure : state.objects(function, Closure.class)) {
      for (int id : AbstractValue.referencesOf(List.copyOf(closure.captured().values()))) {
        state.object(id, ConfigMap.class).ifPresent(map -> state.update(id, map.incomplete()));
      }
    }
  }

  /** Returns the object whose fields the code sees. */
  private static AbstractValue ownerOf(AbstractValue closure, State state) {
    return state.object(closure, Closure.class).map(Closure::self).orElse(closure);
  }

  private AbstractValue apply(
      AbstractValue closure, List<AbstractValue> arguments, ExecutionContext at) {
    Optional<Closure> code = at.state().object(closure, Closure.class);
    if (closure instanceof AbstractValue.Choice) {
      return interpreter
          .dispatch()
          .onPaths(closure.alternatives(), (each, path) -> apply(each, arguments, path), at);
    } else if (ComposedFunctions.isOne(closure, at.state())) {
      return ComposedFunctions.apply(
          closure, arguments, interpreter.toLibraries(at), at.state(), at.frame());
    } else if (code.isPresent()) {
      interpreter.relevance().enters(code.get().code().site(), at);
      return interpreter
          .recorder()
          .closure(
              code.get(), arguments.size(), at.frame(), () -> enter(code.get(), arguments, at));
    }
    List<MethodSymbol> methods =
        at.state()
            .object(closure, Instance.class)
            .map(object -> callbacks(object, arguments.size()))
            .orElse(List.of());
    AbstractValue result = AbstractValue.opaque();
    for (MethodSymbol method : methods) {
      if (at.state().isReachable()) {
        result =
            interpreter
                .methodRuns()
                .invoke(method, closure, arguments, method.declaration().nameSite(), at);
      }
    }
    return methods.size() == 1 ? result : AbstractValue.opaque();
  }

  /** A library that is not known to pass anything may call each method of an anonymous class. */
  private static List<MethodSymbol> callbacks(Instance object, int count) {
    TypeSymbol type = object.type();
    return object.isAnonymous() && count == 0
        ? type.declaredMethods(Closures::isOffered).toList()
        : TaskHooks.of(type).filter(hook -> count == 0).or(() -> onlyMethod(type, count)).stream()
            .toList();
  }

  private static boolean isOffered(Method method) {
    return !method.isConstructor()
        && !method.isStatic()
        && !method.isGenerated()
        && method.modifiers().contains("public");
  }

  /** Returns whether it is the one protected method of a callback, which its base class calls. */
  private static boolean isHook(Method method, TypeSymbol type) {
    return type.isLocal()
        && method.modifiers().contains("protected")
        && type.declaration().methods().size() == 1;
  }

  private AbstractValue enter(Closure closure, List<AbstractValue> arguments, ExecutionContext at) {
    return closure.code() instanceof Expression.Lambda lambda
        ? interpreter.methodRuns().runLambda(lambda, closure, arguments, at)
        : applyReference((Expression.MethodReference) closure.code(), closure, arguments, at);
  }

  /** An object that stands for a function has one method for it, perhaps beside others. */
  private static Optional<MethodSymbol> onlyMethod(TypeSymbol type, int count) {
    List<Method> methods =
        type.declaration().methods().stream()
            .filter(method -> (isOffered(method) || isHook(method, type)) && method.accepts(count))
            .toList();
    List<Method> standard =
        methods.stream().filter(method -> OF_FUNCTIONS.contains(method.name())).toList();
    List<Method> chosen = methods.size() > 1 ? standard : methods;
    return chosen.size() == 1
        ? Optional.of(new MethodSymbol(type, chosen.get(0)))
        : type.superClass()
            .filter(any -> standard.isEmpty())
            .flatMap(parent -> onlyMethod(parent, count));
  }

  private AbstractValue applyReference(
      Expression.MethodReference reference,
      Closure closure,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    Locals caller = at.state().locals();
    at.state().enter(closure.captured());
    ExecutionContext inside =
        at.with(at.frame().within(closure.in(), closure.self())).with(at.exits().nested());
    AbstractValue result =
        interpreter
            .recorder()
            .call(
                reference.site(),
                reference.name(),
                inside.frame(),
                () -> interpreter.calls().refer(reference, arguments, inside));
    inside.exits().passExceptionsTo(at.exits(), caller);
    CallResults.passOn(at.state(), caller);
    return result;
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.dispatch.CallTargets;
import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.interpreter.TargetChoices.Reason;
import dev.eoslint.analyzer.engine.interpreter.TargetChoices.Target;
import dev.eoslint.analyzer.engine.jdk.ComposedFunctions;
import dev.eoslint.analyzer.engine.jdk.ExecutorSemantics;
import dev.eoslint.analyzer.engine.jdk.OptionalSemantics;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.ExclusiveObjects;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Performs virtual dispatch in the interpreter. By the abstract value of the receiver, it runs a
 * project method, a lambda or a library model. If there are several possible targets, it runs each
 * on a path of its own and joins the results.
 */
record Dispatch(Interpreter interpreter) {

  /** These tell the name of a constant of an enum. */
  private static final Set<String> NAMING = Set.of("name", "toString");

  /** Makes {@code call} on {@code receiver}. */
  AbstractValue call(AbstractValue receiver, EvaluatedCall call, ExecutionContext at) {
    if ((call.name().equals("put") || call.name().equals("setProperty"))
        && ConfigMap.areAlternatives(receiver, at.state())) {
      return AbstractValue.join(
          receiver.alternatives().stream()
              .filter(AbstractValue.Reference.class::isInstance)
              .map(map -> call(map, call, at))
              .toList());
    } else if (receiver instanceof AbstractValue.Choice choice) {
      return onOneOf(choice, call, at);
    }
    Optional<HeapObject> object = at.state().object(receiver, HeapObject.class);
    if (object.isEmpty()) {
      return new UnknownReceivers(interpreter).call(receiver, call, at);
    } else if (object.get() instanceof Closure || ComposedFunctions.isOne(receiver, at.state())) {
      return ComposedFunctions.compose(
              receiver, call.name(), call.arguments(), call.site(), at.state())
          .orElseGet(() ->
              interpreter
                  .closures()
                  .run(
                      receiver,
                      call.arguments(),
                      at.with(interpreter.choices().ofFunction(call.site(), at.frame())),
                      Timing.IN_PLACE));
    } else if (object.get() instanceof Instance instance) {
      return onInstance(receiver, instance, call, at);
    }
    JavaType type = typeOf(object.get());
    // A caught exception is only known by the name of its class.
    Optional<AbstractValue> ofOwnException =
        Optional.of(type.name())
            .filter(any -> ExceptionTypes.isCaught(receiver, at.state()))
            .flatMap(interpreter.project()::type)
            .flatMap(own -> enter(own, AbstractValue.ofType(JavaType.of(own)), call, at));
    if (ofOwnException.isPresent()) {
      return ofOwnException.get();
    }
    // An Optional is represented by its content, and a client has no such method.
    boolean wrapped = call.name().startsWith("ifPresent") && interpreter.relevance().isClient(type);
    return interpreter
        .libraryCalls()
        .call(
            Optional.of(wrapped ? JavaType.library("java.util.Optional") : type),
            Optional.of(receiver),
            call,
            at);
  }

  private static JavaType typeOf(HeapObject object) {
    if (object instanceof LibraryObject library) {
      return library.type();
    } else if (object instanceof ConfigMap) {
      return JavaType.library("java.util.Map");
    } else if (object instanceof Sequence) {
      return JavaType.library("java.util.List");
    }
    return JavaType.library("java.lang.Object");
  }

  private AbstractValue onOneOf(
      AbstractValue.Choice choice, EvaluatedCall call, ExecutionContext at) {
    List<AbstractValue> receivers =
        ExecutorSemantics.withoutCovered(choice.alternatives(), at.state());
    List<AbstractValue> present =
        receivers.stream().filter(receiver -> !(receiver instanceof AbstractValue.Null)).toList();
    // Null also stands for an empty Optional, which has methods. What a step such as
    // map(Settings::complete) does at start-up holds wherever its object exists.
    boolean mayBeEmpty =
        present.size() < receivers.size()
            && OptionalSemantics.answersIfEmpty(call.name(), call.arguments().size());
    if (!mayBeEmpty && ExclusiveObjects.areAll(present, at.state())) {
      return onExisting(present, call, at);
    }
    forgetWhichOne(present, at.state());
    boolean builds =
        mayBeEmpty && call.name().equals("map") && !interpreter.relevance().isWatched(at);
    AbstractValue result = onEach(choice, mayBeEmpty && !builds ? receivers : present, call, at);
    forgetWhichOne(present, at.state());
    return builds ? AbstractValue.join(result, new AbstractValue.Null()) : result;
  }

  /**
   * Makes the call on each of the objects, in the runs that have it. The branch that has created it
   * is the only condition, so its typestates stay known.
   */
  private AbstractValue onExisting(
      List<AbstractValue> receivers, EvaluatedCall call, ExecutionContext at) {
    List<State> ends = new ArrayList<>();
    List<AbstractValue> results = new ArrayList<>();
    for (AbstractValue receiver : receivers) {
      State path = ExclusiveObjects.forkWith(receiver, at.state());
      results.add(call(receiver, call, at.with(path)));
      ends.add(path);
    }
    return at.goOn(ends) ? Sequences.anyOf(results, at.state()) : AbstractValue.opaque();
  }

  /** Makes the call on those of the alternatives of {@code choice} that can take its arguments. */
  private AbstractValue onEach(
      AbstractValue.Choice choice,
      List<AbstractValue> receivers,
      EvaluatedCall call,
      ExecutionContext at) {
    State state = at.state();
    if (!Sequences.isStrategy(choice, state) || !hasCodeFor(choice, call, state)) {
      return onPaths(receivers, (receiver, path) -> call(receiver, call, path), at)
          .selected(choice.selection());
    }
    List<TypeSymbol> classes =
        state.objects(choice, Instance.class).stream().map(Instance::type).distinct().toList();
    Candidates candidates = new Candidates(interpreter, choice, classes, call, state);
    List<Target> targets = new ArrayList<>();
    for (AbstractValue receiver : receivers) {
      Function<ExecutionContext, AbstractValue> run = path -> call(receiver, call, path);
      Optional<TypeSymbol> type = state.object(receiver, Instance.class).map(Instance::type);
      if (type.isEmpty()) {
        Site code = state.creationOfCode(receiver).orElseGet(call::site);
        targets.add(Target.at(code, "this function", Candidates.reasonOf(choice), run));
      } else if (candidates.includes(type.get())) {
        targets.add(Target.of(type.get(), candidates.reasonFor(type.get()), run));
      }
    }
    return interpreter.choices().runEach(call.site(), targets, at);
  }

  /** Returns false for a call on an {@code Optional}, which is represented by its content. */
  private static boolean hasCodeFor(AbstractValue.Choice choice, EvaluatedCall call, State state) {
    return !OptionalSemantics.answersIfEmpty(call.name(), call.arguments().size())
        || state.objects(choice, Instance.class).stream()
            .anyMatch(
                object -> !object.type().methods(call.name(), call.arguments().size()).isEmpty());
  }

  /**
   * Each of the objects, with what it alone holds, may or may not be the one that was called. What
   * all of them hold is the same whichever is called.
   */
  private static void forgetWhichOne(List<AbstractValue> receivers, State state) {
    if (receivers.size() < 2) {
      return;
    }
    Set<Integer> some = new TreeSet<>();
    List<Set<Integer>> held =
        receivers.stream().map(receiver -> Sources.reachable(receiver, state)).toList();
    held.forEach(some::addAll);
    some.removeIf(object -> held.stream().allMatch(each -> each.contains(object)));
    some.forEach(object -> state.changeStatuses(object, Typestate::afterUnseenUse));
  }

  /**
   * Makes a call once for each receiver, on a path of its own, and goes on where the paths meet.
   */
  <T> AbstractValue onPaths(
      List<T> receivers, BiFunction<T, ExecutionContext, AbstractValue> call, ExecutionContext at) {
    List<State> ends = new ArrayList<>();
    List<AbstractValue> results = new ArrayList<>();
    State rest = at.state().fork();
    for (T receiver : receivers) {
      if (!interpreter.takeStep(at)) {
        return AbstractValue.opaque();
      }
      State path = ends.size() == receivers.size() - 1 ? rest : Witnesses.forkUndecided(rest);
      results.add(call.apply(receiver, at.with(path)));
      ends.add(path);
    }
    return at.goOn(ends) ? Sequences.anyOf(results, at.state()) : AbstractValue.opaque();
  }

  /** Runs the method of {@code type} that {@code call} means, if it has one. */
  Optional<AbstractValue> enter(
      TypeSymbol type, AbstractValue self, EvaluatedCall call, ExecutionContext at) {
    return Optional.of(CallTargets.fitting(type, call, at.state()))
        .filter(fitting -> !fitting.isEmpty())
        .map(fitting ->
            onOverloads(
                fitting, call.site(), (method, path) -> enter(method, self, call, path), at));
  }

  /**
   * Runs each of the overloads that fit equally well, or only the first where just a value is
   * wanted. A method rather calls another one than itself.
   */
  @CanIgnoreReturnValue
  AbstractValue onOverloads(
      List<MethodSymbol> fitting,
      Site call,
      BiFunction<MethodSymbol, ExecutionContext, AbstractValue> run,
      ExecutionContext at) {
    List<MethodSymbol> others =
        fitting.size() == 1
            ? fitting
            : fitting.stream()
                .filter(each -> at.frame().method().filter(each::equals).isEmpty())
                .toList();
    // Overloads that call each other, as in a walk over a tree, would be tried in every order.
    return others.size() > 1
            && Collections.disjoint(fitting, at.frame().entered())
            && interpreter.isThorough(at)
        ? interpreter
            .choices()
            .runEach(
                call,
                others.stream()
                    .map(method ->
                        Target.at(
                            method.declaration().nameSite(),
                            "this overload of " + method.displayName(),
                            Reason.GUESS,
                            path -> run.apply(method, path)))
                    .toList(),
                at)
        : run.apply((others.isEmpty() ? fitting : others).get(0), at);
  }

  /** Runs {@code method}, or what implements it where it has no body. */
  AbstractValue enter(
      MethodSymbol method, AbstractValue self, EvaluatedCall call, ExecutionContext at) {
    if (method.declaration().body().isEmpty()) {
      return at.state().object(self, Closure.class).isPresent()
          ? call(self, call, at)
          : new UnknownReceivers(interpreter).onHeirs(method.owner(), self, call, at);
    } else if (interpreter.semantics().replaces(method)) {
      return interpreter
          .libraryCalls()
          .call(Optional.of(JavaType.of(method.owner())), Optional.of(self), call, at);
    }
    AbstractValue receiver = method.declaration().isStatic() ? new AbstractValue.Null() : self;
    MethodSymbol called =
        interpreter.framework().proxyOf(method, call.site(), at.frame()).orElse(method);
    return interpreter.methodRuns().invoke(called, receiver, call.arguments(), call.site(), at);
  }

  private AbstractValue onInstance(
      AbstractValue receiver, Instance instance, EvaluatedCall call, ExecutionContext at) {
    Optional<MethodSymbol> method =
        interpreter.callTargets().choose(instance.type(), call, at.state());
    // The object of an abstract class stands for those of its subclasses.
    boolean isAbstract = instance.type().declaration().modifiers().contains("abstract");
    if (method.isPresent() && (isAbstract || method.get().declaration().body().isPresent())) {
      return enter(instance.type(), receiver, call, at).orElseThrow();
    }
    Optional<FieldSymbol> delegate =
        FieldChanges.instanceFields(instance.type()).stream()
            .filter(field -> delegates(field, call))
            .findFirst();
    if (delegate.isPresent()) {
      return call(interpreter.fields().read(receiver, delegate.get(), at), call, at);
    }
    Optional<AbstractValue> enumName =
        NAMING.contains(call.name()) ? instance.constant() : Optional.empty();
    if (enumName.isPresent()) {
      return enumName.get();
    }
    LibraryCalls libraries = interpreter.libraryCalls();
    JavaType type = JavaType.of(instance.type());
    AbstractValue result =
        libraries
            .askSuperTypes(instance.type(), receiver, call, at)
            .or(() -> libraries.ask(Optional.of(type), Optional.of(receiver), call, at))
            .orElseGet(
                () -> libraries.unknownResult(Optional.of(type), Optional.of(receiver), call, at));
    // An inherited template method runs the hook that the project overrides.
    return TaskHooks.calledBy(instance.type(), call.name(), call.arguments().size())
        .map(hook -> AbstractValue.join(result, enter(hook, receiver, call, at)))
        .orElse(result);
  }

  /** Lombok's {@code @Delegate} gives a class the methods of a field's type. */
  private static boolean delegates(FieldSymbol field, EvaluatedCall call) {
    return field.declaration().hasAnnotation("Delegate")
        && field
            .type()
            .symbol()
            .filter(type -> !type.methods(call.name(), call.arguments().size()).isEmpty())
            .isPresent();
  }
}

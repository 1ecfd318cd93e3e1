package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.jdk.ComposedFunctions;
import dev.eoslint.analyzer.engine.jdk.JdkSemantics;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.query.VariableUses;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.LibraryParts;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TaskHooks;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Interprets a call of a method that has no source in the project, by asking the library models for
 * its result and exceptions. If none knows the method, it applies conservative defaults: the result
 * is unknown, lambdas among the arguments may run, and maps may change.
 */
record LibraryCalls(Interpreter interpreter) {

  private static final Set<String> BASIC_PACKAGES = ApiTables.names("basic-packages");

  private static final Set<String> LATER = Set.of("<init>", "submit", "addCallback", "addListener");

  /** The types of the JDK that run a function on the caller's thread, unless they only store it. */
  private static final Pattern COMPUTING =
      Pattern.compile(
          "java\\.util\\.(stream\\..*|regex\\..*|concurrent\\.atomic\\..*|.*Map|Optional\\w*|Comparator|Objects|Arrays|Collections|List)|java\\.lang\\.String");

  private static final Pattern STORING = Pattern.compile("<init>|onClose|(add|put).*|.*[sS]et");

  private static final Set<String> TASKS =
      Set.of("java.lang.Runnable", "java.util.concurrent.Callable");

  /** Calls a method of a library, known or not. */
  AbstractValue call(
      Optional<JavaType> type,
      Optional<AbstractValue> receiver,
      EvaluatedCall call,
      ExecutionContext at) {
    return ask(type, receiver, call, at).orElseGet(() -> unknownResult(type, receiver, call, at));
  }

  /** Runs {@code super(...)} in a class that extends a client. */
  void constructSuper(
      TypeSymbol type, List<AbstractValue> arguments, Site site, ExecutionContext at) {
    EvaluatedCall call = new EvaluatedCall(Method.CONSTRUCTOR, arguments, site);
    // A subclass of Thread hands its task on, as new Thread(task) does.
    type.superTypes().stream()
        .filter(parent -> !arguments.isEmpty() && parent.is("java.lang.Thread"))
        .forEach(thread -> call(Optional.of(thread), Optional.empty(), call, at));
    type.superTypes().stream()
        .limit(1)
        .filter(parent -> interpreter.semantics().followsSubclassesOf(parent.name()))
        .findFirst()
        .flatMap(parent -> ask(Optional.of(parent), Optional.empty(), call, at))
        .ifPresent(part -> LibraryParts.attach(part, at.frame().self(), at.state()));
  }

  /** A method that is declared nowhere in the project may belong to a library super type. */
  Optional<AbstractValue> askSuperTypes(
      TypeSymbol type, AbstractValue receiver, EvaluatedCall call, ExecutionContext at) {
    for (TypeSymbol symbol : type.lineage()) {
      for (JavaType parent : symbol.superTypes()) {
        if (parent.symbol().isEmpty()) {
          Optional<AbstractValue> result =
              ask(Optional.of(parent), Optional.of(partOf(receiver, type, parent, at)), call, at);
          if (result.isPresent()) {
            return result;
          }
        }
      }
    }
    return Optional.empty();
  }

  /** An injected template is constructed first. A client from outside could be in any state. */
  private AbstractValue partOf(
      AbstractValue receiver, TypeSymbol type, JavaType parent, ExecutionContext at) {
    boolean injected =
        receiver instanceof AbstractValue.Opaque
            && interpreter.semantics().parts().stream()
                .anyMatch(each ->
                    each.followsSubclassesOf(parent.name()) && each.symbolic(parent).isEmpty());
    return LibraryParts.orWhole(
        injected ? interpreter.symbolicInputs().singleton(type, at.state()) : receiver, at.state());
  }

  /** Returns what a call yields if some semantics know it. */
  Optional<AbstractValue> ask(
      Optional<JavaType> type,
      Optional<AbstractValue> receiver,
      EvaluatedCall call,
      ExecutionContext at) {
    CallResults.forget(at.state());
    interpreter.recorder().leaves(call.site(), type, receiver.isPresent());
    type.ifPresent(interpreter.exactRuns()::meet);
    type.ifPresent(interpreter.pruning()::meet);
    Optional<AbstractValue> answer = interpreter.typeQuestions().answer(receiver, call, at);
    if (answer.isPresent()) {
      return answer;
    }
    Invocation invocation = invocation(type, receiver, call, at);
    List<LibrarySemantics> concerned =
        interpreter.semantics().partsFor(invocation.typeName(), call.name());
    interpreter
        .semantics()
        .failures(invocation)
        .ifPresentOrElse(
            known -> known.forEach(failure -> fail(failure, invocation, at)),
            () -> failSomehow(invocation, at));
    new LibraryControlFlow(interpreter.relevance()).note(invocation);
    interpreter.semantics().observe(invocation);
    for (LibrarySemantics semantics : concerned) {
      Optional<AbstractValue> result = semantics.call(invocation);
      if (result.isPresent()) {
        if (!(semantics instanceof JdkSemantics)) {
          interpreter.relevance().note(Relevance.Reach.LIBRARY);
        }
        interpreter.framework().afterCall(invocation);
        return Optional.of(interpreter.flowTracking().modelledResult(invocation, result.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * The basic types of Java, accessors of the project and types that nobody knows are not taken to
   * throw what a method has to declare; logging does not fail.
   */
  private static void failSomehow(Invocation invocation, ExecutionContext at) {
    if (!at.exits().keepsExceptions(at.state()) || Reporting.isReport(invocation.method())) {
      return;
    }
    boolean reads = invocation.arguments().isEmpty();
    boolean basic =
        invocation
            .type()
            .filter(type -> !isBasic(type.name()) && !(type.symbol().isPresent() && reads))
            .isEmpty();
    if (!basic && LibraryMethod.INTERRUPTIBLE.has(invocation.method())) {
      fail(Failure.of(ExceptionTypes.INTERRUPTED), invocation, at);
    }
    Thrown vague = basic ? Thrown.UNCHECKED : Thrown.ANYTHING;
    at.exits().throwsFrom(thrownBy(invocation, vague), at.state());
  }

  private static Thrown thrownBy(Invocation call, Thrown exception) {
    return call.type()
        .filter(type -> exception.isVague())
        .map(type -> exception.by(type, call.frame().type()))
        .orElse(exception);
  }

  private static boolean isBasic(String type) {
    String packageName = type.substring(0, Math.max(0, type.lastIndexOf('.')));
    return BASIC_PACKAGES.contains(packageName) && !type.equals("java.lang.Thread");
  }

  private static void fail(Failure failure, Invocation call, ExecutionContext at) {
    State failed = at.state().fork();
    List<Integer> receivers = call.receivers();
    if (!Thrown.by(failure).isVague()) {
      Witnesses.knownFailure(receivers, failed, call.frame());
    }
    if (!failure.observed()) {
      Witnesses.doubt(failed);
    }
    for (int receiver : receivers) {
      if (!failed.moveStatuses(receiver, failure.effect())) {
        return;
      }
    }
    at.exits().throwsFrom(thrownBy(call, Thrown.by(failure)), failed);
  }

  /**
   * An injected or looked-up bean is only constructed when it is called, which an executor does out
   * of sight.
   */
  private AbstractValue beanIfTask(AbstractValue argument, ExecutionContext at) {
    return argument
        .typeIfOpaque()
        .filter(any -> at.frame().isWatched())
        .flatMap(JavaType::symbol)
        .filter(type ->
            !Collections.disjoint(type.superTypeNames(), TASKS)
                && interpreter.framework().manages(type))
        .map(type -> interpreter.symbolicInputs().singleton(type, at.state()))
        .orElse(argument);
  }

  /** A call into the unknown may run closures later and change the maps that it is given. */
  AbstractValue unknownResult(
      Optional<JavaType> type,
      Optional<AbstractValue> receiver,
      EvaluatedCall written,
      ExecutionContext at) {
    EvaluatedCall call =
        new EvaluatedCall(
            written.name(),
            written.arguments().stream()
                .map(each -> beanIfTask(each, at))
                .map(each ->
                    isTask(each, at.state()) ? each : LibraryParts.orWhole(each, at.state()))
                .toList(),
            written.site());
    interpreter.notFollowed(UnfollowedCall.Reason.NOT_IN_VIEW, type, receiver, call, at);
    Optional<AbstractValue> answer = Optional.empty();
    // SLF4J only prints its arguments.
    boolean prints = type.filter(known -> known.is("org.slf4j.Logger")).isPresent();
    for (AbstractValue argument : prints ? List.<AbstractValue>of() : call.arguments()) {
      if (listensApart(call, argument, at)) {
        continue;
      } else if (isTask(argument, at.state())) {
        Escapes.shareCaptured(argument, at.state());
        Timing timing = timingOf(type, receiver, call);
        boolean wrapped = timing == Timing.UNKNOWN && !Syntax.isDropped(call.site(), at.frame());
        AbstractValue result = interpreter.closures().run(argument, List.of(), at, timing, wrapped);
        Escapes.escape(result, at.state());
        if (wrapped && QueryDecisions.isAnswer(result, at.state())) {
          answer = Optional.of(result);
        }
      } else if (call.name().equals("invokeAll")) {
        invokeAll(argument, call.site(), at);
      } else {
        if (at.state().object(argument, Instance.class).filter(Instance::isAnonymous).isPresent()) {
          interpreter.closures().run(argument, List.of(), at, timingOf(type, receiver, call));
        }
        interpreter.onEscape(argument, at);
      }
      if (!LibraryMethod.READS_ARGUMENTS.has(call.name())) {
        loseSight(argument, type, at.state());
        for (int id : argument.references()) {
          at.state().changeStatuses(id, Typestate::afterUnseenUse);
          at.state()
              .object(id, ConfigMap.class)
              .filter(any -> !onlyReadsMaps(type, call))
              .ifPresent(map ->
                  at.state().update(id, map.incomplete().lostAt(UnseenInput.at(call.site()), map)));
        }
      }
    }
    // Only an annotation processor gives a class without a library parent a setter that is not in
    // view.
    receiver
        .filter(any ->
            call.name().startsWith("set")
                && type.flatMap(JavaType::symbol)
                    .filter(own -> own.declaration().extended().isEmpty())
                    .isPresent())
        .ifPresent(object -> Escapes.expose(object, at.state()));
    if (answer.isPresent()) {
      // A wrapper for retries, metrics or exceptions returns what its query does.
      return answer.get();
    }
    Set<Integer> sources = new TreeSet<>(AbstractValue.union(call.arguments()));
    receiver.ifPresent(value -> sources.addAll(value.sources()));
    Optional<JavaType> result =
        call.name().equals(Method.CONSTRUCTOR)
            ? type
            : new OutlinedValues(interpreter, at).resultOf(type, receiver, call);
    return interpreter
        .flowTracking()
        .unknownResult(
            invocation(type, receiver, call, at), new AbstractValue.Opaque(result, sources));
  }

  /** Kafka's own classes copy the settings that they get, and so does each {@code Configurable}. */
  private static boolean onlyReadsMaps(Optional<JavaType> type, EvaluatedCall call) {
    return LibraryName.SETTINGS_READER.matches(
        type.map(JavaType::name).orElse("") + "." + call.name());
  }

  /** The JDK may hand an object back, and another library may fill it too. A task has been run. */
  private static void loseSight(AbstractValue argument, Optional<JavaType> library, State state) {
    if (isTask(argument, state)) {
      return;
    }
    if (library.filter(type -> type.name().startsWith("java.")).isPresent()) {
      Escapes.escape(argument, state);
    } else {
      Escapes.expose(argument, state);
    }
  }

  private Invocation invocation(
      Optional<JavaType> type,
      Optional<AbstractValue> receiver,
      EvaluatedCall call,
      ExecutionContext at) {
    return new Invocation(
        call.site(),
        type,
        receiver,
        call.name(),
        call.arguments(),
        at.state(),
        at.frame(),
        new CallEngine(interpreter, at.exits()));
  }

  /** Outside a pipeline, such a listener is run to find what it sends. */
  private static boolean listensApart(
      EvaluatedCall call, AbstractValue argument, ExecutionContext at) {
    return at.state()
            .object(argument, Closure.class)
            .filter(it ->
                VariableUses.listensApart(call.name(), new TypedExpression(it.code(), it.in())))
            .isPresent()
        && at.frame().scopes().stream().anyMatch(Frame.Processing.class::isInstance);
  }

  /**
   * The rest of the JDK only keeps a function to run it elsewhere, and so does what is named like
   * an executor.
   */
  private static Timing timingOf(
      Optional<JavaType> type, Optional<AbstractValue> receiver, EvaluatedCall call) {
    if (type.filter(known -> COMPUTING.matcher(known.name()).matches()).isPresent()
        && !STORING.matcher(call.name()).matches()) {
      return Timing.REPEATEDLY;
    }
    boolean inherited = receiver.isEmpty() && !call.name().endsWith("Async");
    boolean keeps =
        type.map(known -> known.name().startsWith("java."))
            .orElseGet(() -> !inherited && Guess.DEFERRING_METHOD.matches(call.name()));
    return keeps || LATER.contains(call.name()) ? Timing.ELSEWHERE : Timing.UNKNOWN;
  }

  private void invokeAll(AbstractValue tasks, Site site, ExecutionContext at) {
    ExecutionContext several = at.with(at.frame().inLoop(site));
    for (Sequence sequence : at.state().objects(tasks, Sequence.class)) {
      sequence.elements().stream()
          .filter(task -> isTask(task, at.state()))
          .forEach(task -> interpreter.closures().run(task, List.of(), several, Timing.ELSEWHERE));
    }
  }

  /** A closure, or an object of a project class that something runs on another thread. */
  static boolean isTask(AbstractValue argument, State state) {
    return !state.objects(argument, Closure.class).isEmpty()
        || ComposedFunctions.isOne(argument, state)
        || state
            .object(argument, Instance.class)
            .map(Instance::type)
            .filter(type ->
                type.superTypeNames().stream().anyMatch(TASKS::contains)
                    || TaskHooks.of(type).isPresent())
            .isPresent();
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.PollLoops;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Interprets the body of a called project method or lambda: it binds the parameters in a new frame,
 * runs the body and joins the return paths. It first checks whether the call is recursive, too
 * deep, pruned or covered by a summary.
 */
final class MethodRuns {

  /** Guards the stack against pathological input. */
  private static final int DEEPEST = 50;

  /** A caught exception, its cause, and what is {@code null} behind that. */
  private static final int DEEPEST_CAUSE = 3;

  /** Forgetting what a call may change takes about as long as so many steps. */
  private static final int STEPS_OF_LEAVING_OUT = 20;

  private final Interpreter interpreter;
  private final CallHavoc havoc;
  private final Recursion recursion;
  private final Map<Site, List<JavaType>> parameterTypes = new HashMap<>();
  private final Map<MethodSymbol, Boolean> pollLoops = new HashMap<>();

  MethodRuns(Interpreter interpreter, CallHavoc havoc) {
    this.havoc = havoc;
    this.recursion = new Recursion(interpreter);
    this.interpreter = interpreter;
  }

  /** Runs a project method; returns an opaque value where the bound of calls is met. */
  AbstractValue invoke(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      Site site,
      ExecutionContext at) {
    boolean runsAlready =
        at.frame().entered().contains(method)
            && !isAboutCause(method, arguments, at)
            && !isNested(method, arguments, site, at);
    if (runsAlready) {
      interpreter.recorder().calledAgain(method, site);
      interpreter.semantics().calledAgain(method, arguments, site, at.state(), at.frame());
      AbstractValue unseen = leaveOut(method, arguments, at);
      recursion.note(method, self, arguments, at.state());
      return unseen;
    }
    if (method.declaration().body().isEmpty()) {
      return leaveOut(method, arguments, at);
    }

    boolean tooDeep = at.frame().entered().size() >= DEEPEST;
    Optional<AbstractValue> result;
    // What is left of a broken method can still show a mistake in a file about Kafka.
    if (tooDeep
        || isTooLate(method)
        || (method.declaration().isUnreadable()
            && method.owner().source().filter(SourceFile::matters).isEmpty())) {
      result = Optional.empty();
    } else if (interpreter.laterChanges().writes().isLazyGetter(method)) {
      // All holders share the code of Lazy.get(), so one long computation must not prune the
      // others.
      result =
          interpreter
              .laterChanges()
              .runLazyGetter(
                  method, self, at.state(), () -> run(method, self, arguments, site, at));
    } else {
      result =
          interpreter
              .pruning()
              .call(
                  method,
                  arguments,
                  at,
                  () -> runUnlessRepeated(method, self, arguments, site, at));
    }
    if (result.isEmpty()) {
      interpreter.notFollowed(
          UnfollowedCall.Reason.PAST_A_LIMIT,
          Optional.of(JavaType.of(method.owner())),
          Optional.of(self),
          new EvaluatedCall(method.declaration().name(), arguments, site),
          at);
      havoc.assume(method, self, arguments, site, at.state());
    }
    return result.orElseGet(() -> leaveOut(method, arguments, at));
  }

  /**
   * Returns whether the steps are spent for a call. Accessors still run, and so does the first call
   * of a method that leads to a client, since it may commit the transaction.
   */
  private boolean isTooLate(MethodSymbol method) {
    return interpreter.budget().isSpent()
        && !isAccessor(method)
        && !(interpreter.relevance().leadsToClient(method)
            && interpreter.budget().enterLate(method));
  }

  private static boolean isAccessor(MethodSymbol method) {
    return method.declaration().body().filter(body -> body.statements().size() > 1).isEmpty()
        && method.find(Expression.Call.class).findAny().isEmpty();
  }

  private Optional<AbstractValue> runUnlessRepeated(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      Site site,
      ExecutionContext at) {
    return interpreter
        .repeatedCalls()
        .call(
            method,
            self,
            arguments,
            at,
            caller -> run(method, self, arguments, site, caller),
            () -> {
              havoc.assume(method, self, arguments, site, at.state());
              return leaveOut(method, arguments, at);
            });
  }

  private Optional<AbstractValue> run(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      Site site,
      ExecutionContext at) {
    if (interpreter.framework().runsElsewhere(method, self, at.frame())) {
      return Optional.of(runElsewhere(method, self, arguments, site, at));
    }
    if (at.frame().isStartup() && pollLoops.computeIfAbsent(method, PollLoops::isIn)) {
      // Start-up ends where a poll loop begins: that is a pipeline, as on a thread of its own.
      if (!interpreter.beans().hasStarted(at.frame())) {
        runElsewhere(method, self, arguments, site, at);
      }
      if (!method.declaration().isConstructor()) {
        havoc.assume(method, self, arguments, site, at.state());
        return Optional.of(unseenResult(method, arguments, at));
      }
    }
    ReturnValueTracking.TrackedPaths followed =
        interpreter.followedResults().by(method, site, at.frame());
    Frame frame = frameOf(method, self, site, at);
    Function<ExecutionContext, AbstractValue> body =
        caller ->
            interpreter
                .recorder()
                .method(
                    method,
                    caller.frame(),
                    frame,
                    () ->
                        interpreter.isThorough(caller)
                            ? recursion.run(
                                method,
                                arguments,
                                caller.with(frame),
                                (given, inside) -> runBody(method, given, followed, inside))
                            : runBody(method, arguments, followed, caller.with(frame)));
    return interpreter.summaries().call(method, arguments, frame, at, body);
  }

  /**
   * Returns whether a method that runs a function is called once more by another class, as from
   * that function. That is no recursion, and each call has its own arguments.
   */
  private static boolean isNested(
      MethodSymbol method, List<AbstractValue> arguments, Site site, ExecutionContext at) {
    Site owner = method.owner().declaration().site();
    return Collections.frequency(at.frame().entered(), method) == 1
        && arguments.stream().anyMatch(each -> at.state().object(each, Closure.class).isPresent())
        && (!owner.contains(site)
            || at.frame().path().stream()
                .dropWhile(call -> !method.isCalleeOf(call))
                .skip(1)
                .anyMatch(call -> !owner.contains(call.site())));
  }

  /** A method that looks at an exception calls itself to look at the cause, which soon ends. */
  private static boolean isAboutCause(
      MethodSymbol method, List<AbstractValue> arguments, ExecutionContext at) {
    return !arguments.isEmpty()
        && arguments.stream().allMatch(each -> ExceptionTypes.canBeCause(each, at.state()))
        && at.state().locals().variables().values().stream()
            .anyMatch(value -> ExceptionTypes.isCaught(value, at.state()))
        && Collections.frequency(at.frame().entered(), method) < DEEPEST_CAUSE;
  }

  private AbstractValue leaveOut(
      MethodSymbol method, List<AbstractValue> arguments, ExecutionContext at) {
    interpreter.budget().charge(STEPS_OF_LEAVING_OUT);
    CallResults.forget(at.state());
    at.state().changeAllStatuses(Typestate::afterUnseenUse);
    return unseenResult(method, arguments, at);
  }

  @CanIgnoreReturnValue
  private AbstractValue runElsewhere(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      Site site,
      ExecutionContext at) {
    State path = at.state().fork();
    Exits ends = Exits.uncaught();
    ExecutionContext elsewhere =
        new ExecutionContext(
            path,
            interpreter
                .relevance()
                .handedOver(JoinedTasks.frameOf(Optional.of(site), at.frame()), at),
            ends);
    Frame frame = frameOf(method, self, site, elsewhere);
    interpreter.laterChanges().forgetFlags(self, path);
    interpreter
        .recorder()
        .method(method, at.frame(), frame, () -> runBody(method, arguments, elsewhere.with(frame)));
    Escapes.afterTask(path, at.state());
    new ExecutionEndNotifier(interpreter).taskEnded(at, path, ends, frame);
    return unseenResult(method, arguments, at);
  }

  private AbstractValue unseenResult(
      MethodSymbol method, List<AbstractValue> arguments, ExecutionContext at) {
    return interpreter
        .symbolicInputs()
        .materialise(
            AbstractValue.derivedFrom(AbstractValue.union(arguments)),
            method.returnType(),
            at.state());
  }

  private Frame frameOf(MethodSymbol method, AbstractValue self, Site site, ExecutionContext at) {
    Frame frame =
        at.frame().calling(method, self, site, interpreter.choices().of(method, self, site, at));
    interpreter.framework().enters(method, frame);
    Optional<Frame.EnclosingScope> scope = interpreter.framework().around(method, frame);
    if (scope.isPresent()) {
      frame = frame.inScope(scope.get());
    }
    return locked(method, frame);
  }

  /** Returns the frame of the body of {@code method}, which holds a lock if it is synchronized. */
  static Frame locked(MethodSymbol method, Frame frame) {
    return method.declaration().modifiers().contains("synchronized")
        ? frame.inScope(new Frame.Lock(method.declaration().nameSite()))
        : frame;
  }

  /**
   * Runs the body of {@code method}, which a caller out of view calls, and puts the caller's
   * variables back.
   *
   * @param at the state and exits of the caller, the frame of the method
   */
  AbstractValue runBody(MethodSymbol method, List<AbstractValue> arguments, ExecutionContext at) {
    return runBody(method, arguments, ReturnValueTracking.byUnseen(method), at);
  }

  private AbstractValue runBody(
      MethodSymbol method,
      List<AbstractValue> arguments,
      ReturnValueTracking.TrackedPaths followed,
      ExecutionContext at) {
    interpreter.markEntered(method);
    interpreter.relevance().enters(method.declaration().site(), at);
    Optional<Statement.Block> body = method.declaration().body();
    if (body.isEmpty()) {
      return AbstractValue.opaque();
    }
    Locals caller = at.state().locals();
    ExecutionContext inside = at.with(at.exits().nested());
    at.state().enter(bind(method, arguments, inside));
    PassedFlags.take(method, caller, at);
    List<State> ends = new ArrayList<>();
    if (interpreter.statements().execute(body.get(), inside)) {
      ends.add(at.state().fork());
    }
    followed.leave(inside.exits());
    Set<Integer> dividing = goOnBehind(ends, inside);
    AbstractValue result = result(inside);
    inside.exits().passExceptionsTo(at.exits(), caller);
    CallResults.handOver(at.state(), caller);
    AbstractValue typed =
        interpreter.typed(result.withSources(dividing), method.declaration().returnType(), inside);
    return ClassReflection.withClassArgument(typed, method, arguments, at);
  }

  private static AbstractValue result(ExecutionContext inside) {
    List<AbstractValue> results = inside.exits().results();
    return results.isEmpty() ? AbstractValue.opaque() : CallResults.joined(results, inside.state());
  }

  /** Goes on behind a body; returns the questions whose answers tell its ends apart. */
  private static Set<Integer> goOnBehind(List<State> ends, ExecutionContext inside) {
    ends.addAll(inside.exits().returned());
    Set<Integer> dividing = QueryDecisions.dividing(ends);
    if (!inside.goOn(ends)) {
      inside.state().markUnreachable();
    }
    return dividing;
  }

  private Map<String, AbstractValue> bind(
      MethodSymbol method, List<AbstractValue> arguments, ExecutionContext at) {
    Map<String, AbstractValue> variables = new LinkedHashMap<>();
    List<Variable> parameters = method.declaration().parameters();
    for (int index = 0; index < parameters.size(); index++) {
      boolean rest = method.declaration().variableArity() && index == parameters.size() - 1;
      boolean passedAsArray =
          arguments.size() == parameters.size() && isArray(arguments.get(index), at);
      AbstractValue value =
          rest && !passedAsArray ? array(arguments, index, at) : argument(arguments, index);
      Variable parameter = parameters.get(index);
      noteParameterTypes(value, parameter.type(), at);
      variables.put(parameter.name(), interpreter.typed(value, parameter.type(), at));
    }
    return variables;
  }

  /** A lambda that goes through a queue is run without arguments, so it needs their types. */
  private void noteParameterTypes(AbstractValue function, TypeName declared, ExecutionContext at) {
    if (declared.simpleName().equals("Consumer") || declared.simpleName().equals("BiConsumer")) {
      at.state()
          .object(function, Closure.class)
          .ifPresent(closure ->
              parameterTypes.put(
                  closure.code().site(), at.frame().type().resolve(declared).arguments()));
    }
  }

  private static AbstractValue argument(List<AbstractValue> arguments, int index) {
    return index < arguments.size() ? arguments.get(index) : AbstractValue.opaque();
  }

  private static AbstractValue array(
      List<AbstractValue> arguments, int start, ExecutionContext at) {
    List<AbstractValue> elements =
        arguments.subList(Math.min(start, arguments.size()), arguments.size());
    return at.state().reference(Sequence.array(elements));
  }

  private static boolean isArray(AbstractValue value, ExecutionContext at) {
    return at.state()
            .object(value, Sequence.class)
            .filter(sequence -> !sequence.isImmutable())
            .isPresent()
        || value.typeIfOpaque().filter(type -> type.arrayDepth() > 0).isPresent();
  }

  /** Runs {@code lambda}, the code of {@code closure}, and puts the caller's variables back. */
  AbstractValue runLambda(
      Expression.Lambda lambda,
      Closure closure,
      List<AbstractValue> arguments,
      ExecutionContext at) {
    if (!interpreter.takeStep(at)) {
      return AbstractValue.opaque();
    }
    Locals caller = at.state().locals();
    ExecutionContext inside =
        at.with(at.frame().within(closure.in(), closure.self())).with(at.exits().nested());
    Map<String, AbstractValue> variables = new LinkedHashMap<>(closure.captured());
    List<JavaType> declared = parameterTypes.getOrDefault(lambda.site(), List.of());
    for (int index = 0; index < lambda.parameters().size(); index++) {
      Variable parameter = lambda.parameters().get(index);
      AbstractValue value =
          index >= arguments.size() && index < declared.size()
              ? interpreter
                  .symbolicInputs()
                  .materialise(AbstractValue.opaque(), declared.get(index), at.state())
              : argument(arguments, index);
      variables.put(parameter.name(), interpreter.typed(value, parameter.type(), inside));
    }
    at.state().enter(variables);
    AbstractValue result =
        lambda.body() instanceof Statement.ExpressionStatement only
            ? evaluateBody(only.expression(), interpreter.around(only, inside))
            : runBlock(lambda.body(), inside);
    inside.exits().passExceptionsTo(at.exits(), caller);
    CallResults.handOver(at.state(), caller);
    return result;
  }

  private AbstractValue evaluateBody(Expression body, ExecutionContext inside) {
    AbstractValue result = interpreter.evaluate(body, inside);
    CallResults.bindReturned(Optional.of(body), result, inside);
    return result;
  }

  private AbstractValue runBlock(Statement block, ExecutionContext inside) {
    List<State> ends = new ArrayList<>();
    if (interpreter.statements().execute(block, inside)) {
      ends.add(inside.state().fork());
    }
    Set<Integer> dividing = goOnBehind(ends, inside);
    return inside.exits().results().isEmpty()
        ? AbstractValue.opaque()
        : result(inside).withSources(dividing);
  }
}

package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Cell;
import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.LibraryModels;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches each simulated call that leaves the program. It is performed as a delivery step (a
 * send, write or commit), answered by a library model, or treated as unknown code.
 */
final class Calls {
  private static final Set<String> FUNCTION_METHODS =
      Set.of("run", "call", "accept", "apply", "get", "test");

  private final Machine machine;
  private final StepCalls steps;

  Calls(Machine machine) {
    this.machine = machine;
    this.steps = new StepCalls(machine);
  }

  /**
   * Performs a call.
   *
   * @param statement whether the program discards its result
   */
  Val call(Op.Call op, boolean statement, Activation at) {
    Val receiver =
        op.receiver() == null ? null : asRecord(machine.evaluator.evaluate(op.receiver(), at), op);
    LibraryCall call =
        new LibraryCall(
            op, receiver, machine.evaluator.evaluateAll(op.arguments(), at), machine.host);
    Val result =
        !op.advice().isEmpty() && op.advice().get(0) instanceof AroundAdvice.Fallback
            ? machine.inOwnSection(() -> new Retries(machine).withFallback(call, this::call))
            : call(call);
    fill(call, result, statement, at);
    if (receiver instanceof Data owner && LibraryMethod.CHANGES.has(op.method())) {
      machine.loadedRows.noteChange(owner);
    } else if (receiver instanceof Cell) {
      machine.startSection();
    }
    return result;
  }

  /**
   * A library object in a local variable holds the record data that it is given, as a request does
   * after {@code request.source(json)}. Otherwise, sending it would be work for no record.
   */
  private static void fill(LibraryCall call, Val result, boolean statement, Activation at) {
    Op.Call op = call.op();
    Step step = op.step();
    if (result instanceof Data data
        && call.receiver() instanceof Data holder
        && op.receiver() instanceof Op.Local local
        && !call.arguments().isEmpty()
        && !holder.is(Data.ANSWER)
        && (Guess.ACCUMULATING_METHOD.matches(op.method())
            ? step == null || step.action() instanceof Step.Unseen
            : statement && step == null && holder.records() == 0 && data.records() != 0)) {
      int traits = holder.traits() | (data.records() == holder.records() ? 0 : Data.BULK);
      at.variables.put(
          local.name(),
          new Data(
              data.records(),
              data.fields(),
              traits | (data.traits() & Data.STALE),
              holder.symbol(),
              data.madeOf()));
    } else if (statement
        && step == null
        && result instanceof Data data
        && call.receiver() instanceof Data holder
        && op.receiver() instanceof Op.Local local
        && !holder.is(Data.ANSWER)
        && op.method().startsWith("set")) {
      at.variables.put(local.name(), holder.madeOf(data.madeOf()));
    }
  }

  /** A {@code ConsumerRecord} that an outline has returned for one record is that record. */
  private Val asRecord(Val receiver, Op.Call op) {
    return receiver instanceof Data data
            && op.simpleType().equals("ConsumerRecord")
            && Integer.bitCount(data.records()) == 1
            && !data.is(Data.ANSWER)
        ? machine.scenario.input().among(data.records()).get(0)
        : receiver;
  }

  private Val call(LibraryCall call) {
    Op.Call op = call.op();
    Val receiver = call.receiver();
    Optional<Val> composed = Composed.predicate(call, machine);
    if (composed.isPresent()) {
      return composed.get();
    } else if (receiver instanceof Closure closure && !op.method().equals("andThen")) {
      return machine.routines.call(closure, call.arguments());
    } else if (asksForPermit(call)) {
      return machine.decisions.permit(op.site());
    }
    Step step = op.step();
    if (step != null
        && step.action() instanceof Step.Access
        && op.method().equals("subscribe")
        && !(receiver instanceof Publisher)) {
      Publisher request =
          onNext ->
              onNext.accept(
                  steps.perform(step, new LibraryCall(op, receiver, List.of(), machine.host)));
      LibraryCall subscription = new LibraryCall(op, request, call.arguments(), machine.host);
      return machine.inOwnSection(() -> LibraryModels.call(subscription).orElse(Val.NULL));
    } else if (step != null && step.action() instanceof Step.Throws checked) {
      machine.routines.proxies().mayThrow(checked, step, call.argument(0));
      return Val.NULL;
    } else if (step != null && step.action() instanceof Step.Parse parse) {
      machine.run.reached.add(step);
      steps.mayReject(step, machine.recordsOf(call.derived()), List.of(parse.exception()));
    } else if (step != null && step.action() instanceof Step.Access && Jdbc.connects(call)) {
      // The step may fail, and the model of JDBC makes the connection.
      steps.perform(step, call);
    } else if (step != null && !isModelled(step, call)) {
      return step.lazy()
          ? (Publisher) onNext -> onNext.accept(steps.subscribed(step, call))
          : steps.perform(step, call);
    }
    machine.missingRows.check(call);
    Val result = modelled(call);
    machine.rounds.noteResult(call, result);
    machine.recalledValues.noteBinding(call, result);
    return result;
  }

  /** Asks the models in order. A chain of {@code Optional.or} would allocate a lambda for each. */
  private Val modelled(LibraryCall call) {
    Optional<? extends Val> result = VavrTry.call(call, machine);
    result = result.isPresent() ? result : Decorated.call(call, machine);
    result = result.isPresent() ? result : OutgoingMessage.call(call, machine);
    result = result.isPresent() ? result : machine.recalledValues.onResult(call);
    result = result.isPresent() ? result : machine.loadedRows.onCollection(call);
    result = result.isPresent() ? result : machine.loadedRows.onUntyped(call);
    result = result.isPresent() ? result : builtIn(call);
    result = result.isPresent() ? result : Exchange.of(call);
    result = result.isPresent() ? result : machine.jdbc.call(call);
    result = result.isPresent() ? result : LibraryModels.call(call);
    return result.isPresent() ? result.get() : unknown(call);
  }

  /**
   * Returns whether a call that the interpreter could not follow has a model here, as a thread or a
   * collection that is given a lambda has.
   */
  private boolean isModelled(Step step, LibraryCall call) {
    return step.action() instanceof Step.Unseen
        && (call.type().equals("Thread")
            || (call.receiver() instanceof PendingResult
                && LibraryNames.COMPLETIONS.has(call.method()))
            || (!(call.receiver() instanceof Data)
                && call.arguments().stream().anyMatch(machine.host::isFunction)));
  }

  /** A repository's {@code tryLock} is a write, and that of a {@code FileChannel} no boolean. */
  private static boolean asksForPermit(LibraryCall call) {
    Step step = call.op().step();
    return switch (call.method()) {
      case "tryLock" ->
          (step == null || step.action() instanceof Step.Unseen)
              && !call.type().equals("FileChannel")
              && call.op().callbacks().isEmpty();
      case "acquirePermission", "tryAcquirePermission", "tryAcquire", "tryConsume" ->
          LibraryName.PERMIT_TYPE.matches(call.type());
      default -> false;
    };
  }

  private Optional<Val> builtIn(LibraryCall call) {
    String method = call.method();
    Val receiver = call.receiver();
    if (!call.op().advice().isEmpty()) {
      return Optional.of(advised(call));
    } else if (receiver instanceof Failure failure) {
      return Optional.of(ofFailure(failure, method));
    } else if (receiver instanceof WriteResult written) {
      return Optional.of(written.answer(method));
    } else if (receiver instanceof Response response) {
      return Optional.of(response.answer(method));
    } else if (steps.connection != null
        && call.type().endsWith("URLConnection")
        && method.startsWith("get")) {
      return Optional.of(steps.connection.answer(method));
    } else if (method.equals("<init>")
        && (call.type().endsWith("Exception") || call.type().endsWith("Error"))) {
      machine.container.noteException(call);
      return Optional.of(
          Failure.of(Exceptions.nameOf(call.op().type()), causeAmong(call.arguments())));
    } else if (method.equals("preCommit") && call.type().equals("SinkTask")) {
      return Optional.of(WorkerModel.preCommitByDefault(call, machine));
    } else if (isConfiguredPartition(call)) {
      return Optional.of(new Val.Partition(0));
    } else if (receiver instanceof Data flag && flag.is(Data.SIGNAL) && method.equals("get")) {
      return Optional.of(flag);
    } else if (receiver != null && method.equals("get")) {
      machine.heap.beforeRead(receiver);
    }
    switch (method) {
      case "isInterrupted", "interrupted" -> {
        return Optional.of(machine.heap.isInterrupted());
      }
      case "interrupt" -> {
        if (call.op().receiver() instanceof Op.Call thread
            && thread.method().equals("currentThread")) {
          machine.heap.interrupt();
        }
      }
      case "exit", "halt" -> {
        if (Set.of("System", "Runtime", "Exit").contains(call.type())
            && !machine.evaluator.isUncertain()) {
          throw new Halt(Run.End.THREW);
        }
      }
      case "state", "checkState", "isTrue", "checkArgument" -> {
        if (Set.of("Assert", "Preconditions", "Validate").contains(call.type())
            && Boolean.FALSE.equals(Decisions.known(call.argument(0)))
            && !machine.evaluator.isUncertain()) {
          throw new Thrown(
              Failure.of(
                  Set.of("state", "checkState").contains(method)
                      ? "IllegalStateException"
                      : "IllegalArgumentException"));
        }
      }
      case "randomUUID" -> {
        return Optional.of(Data.named(method).with(Data.RANDOM));
      }
      case "rollback" -> machine.run.traits.add(Run.Trait.ROLLS_BACK);
      case "wakeup" -> machine.consumer.wakeUp();
      case "setRollbackOnly" -> {
        machine.run.traits.add(Run.Trait.ROLLS_BACK);
        machine.thread.transactions.stream()
            .reduce((outer, inner) -> inner)
            .ifPresent(open ->
                open.setRollbackOnly(
                    !LibraryName.STANDARD_TRANSACTION_TYPE.matches(call.op().type())));
      }
      default -> {}
    }
    return Optional.empty();
  }

  /** Start-up code names the one partition that the process is to read. */
  private boolean isConfiguredPartition(LibraryCall call) {
    return !machine.run.shows(Run.Trait.POLLS)
        && call.method().equals("<init>")
        && call.type().equals("TopicPartition")
        && call.argument(1) instanceof Data;
  }

  static Val causeAmong(List<Val> arguments) {
    return arguments.stream().filter(Failure.class::isInstance).findFirst().orElse(Val.NULL);
  }

  private static Val ofFailure(Failure failure, String method) {
    boolean duplicate = failure.is("SQLIntegrityConstraintViolationException");
    return switch (method) {
      case "getCause" -> failure.cause();
      case "getSQLState" -> new Val.Literal(duplicate ? "23505" : "08006");
      default -> Data.of(method, failure);
    };
  }

  /**
   * A template runs its first function, and gives a failure that outlasts the retries to its
   * second.
   */
  private Val advised(LibraryCall call) {
    List<Val> functions = call.arguments().stream().filter(machine.host::isFunction).toList();
    List<Val> context = List.of(Data.named("context"));
    Supplier<Val> code =
        () ->
            machine.host.apply(
                functions.isEmpty() ? call.argument(0) : functions.get(0), context, call.op());
    Proxies proxies = machine.routines.proxies();
    if (functions.size() > 1 && call.op().advice().get(0) instanceof AroundAdvice.Retry retry) {
      Site site =
          functions.get(1) instanceof Closure closure ? closure.routine().site() : call.op().site();
      Retries retries = new Retries(machine);
      return retries.retrying(
          retry.attempts(),
          code,
          failure ->
              retries.recovering(
                  site, () -> machine.host.apply(functions.get(1), context, call.op())));
    }
    return proxies.around(call.op().advice(), Val.NULL, List.of(), code);
  }

  /** Runs what the call was seen to run, once and in place. */
  Val unknown(LibraryCall call) {
    Op.Call op = call.op();
    Val receiver = call.receiver();
    if (receiver != null
        && op.callbacks().size() == 1
        && (FUNCTION_METHODS.contains(op.method())
            || call.arguments().stream().anyMatch(Response.class::isInstance))
        && !op.detaches()) {
      return machine.host.apply(receiver, call.arguments(), op);
    }
    if (machine.membership.isInRebalanceListener()
        && receiver != null
        && call.arguments().isEmpty()
        && (op.method().equals("run")
            || !(op.type().isEmpty()
                || op.type().startsWith("java.")
                || op.type().startsWith("org.apache.kafka.")))) {
      // A hook that runs here may well complete the work or seek back.
      machine.doubt(op.site(), Run.Doubt.UNKNOWN_CALL);
    }
    if (receiver instanceof Publisher
        && !op.detaches()
        && op.callbacks().isEmpty()
        && call.arguments().stream().noneMatch(Closure.class::isInstance)) {
      // A request is built step by step, and still runs only on subscription.
      return receiver;
    }
    Data result =
        receiver != null && call.arguments().isEmpty() && !isConversion(op.method())
            ? Data.select(receiver, op.method())
            : derivedBy(call);
    for (Val argument : call.arguments()) {
      if (argument instanceof Closure closure) {
        Val made =
            callBack(
                closure.routine(),
                op,
                () -> machine.routines.call(closure, List.of(call.derived(), call.derived())));
        if (made instanceof Publisher
            || made instanceof PendingResult
            || (made instanceof Data answer && answer.is(Data.ANSWER))) {
          // As with a reactive session or transaction, the call stands for what its function
          // starts.
          return made;
        }
        result = Data.of(op.method(), result, made);
      }
    }
    for (Routine callback : op.callbacks()) {
      List<Val> data =
          call.arguments().stream().filter(each -> !machine.host.isFunction(each)).toList();
      Val self =
          call.arguments().stream()
              .filter(each ->
                  each instanceof Instance object && object.types.contains(callback.owner()))
              .findFirst()
              .orElse(Data.named(callback.owner()));
      result =
          Data.of(
              op.method(),
              result,
              callBack(callback, op, () -> machine.routines.enter(callback, self, data)));
    }
    return result;
  }

  private static Data derivedBy(LibraryCall call) {
    return LibraryName.ARITHMETIC_METHOD.matches(call.method())
        ? call.derived().calculated()
        : call.derived().adding(new Ingredient.Code(call.type(), call.method()));
  }

  /** An unknown call whose result is used may only compute, and then its timing does not matter. */
  private static boolean isWork(@Nullable Step step) {
    return step != null && !(step.action() instanceof Step.Unseen unseen && !unseen.command());
  }

  private static boolean isConversion(String method) {
    return method.startsWith("to")
        || method.equals("build")
        || method.equals("trim")
        || method.equals("getBytes");
  }

  private Val callBack(Routine routine, Op.Call op, Supplier<Val> code) {
    if (op.method().equals("schedule") && op.type().endsWith("Context")) {
      machine.container.punctuate(code);
      return Val.NULL;
    } else if (!machine.run.shows(Run.Trait.POLLS) && op.detaches()) {
      return Val.NULL;
    }
    int before = machine.run.events.size();
    Val result = routine.isActive() ? code.get() : Val.NULL;
    if (op.detaches()
        && machine.run.events.stream()
            .skip(before)
            .anyMatch(event -> isWork(event.step()) || event.kind() == RunEvent.Kind.PASSED)) {
      machine.doubt(op.site(), Run.Doubt.UNKNOWN_TIMING);
    }
    return result;
  }
}

package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Literal;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryTypes;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates executors and threads for the model checker: a call such as {@code
 * executor.submit(task)} starts a pending task. An executor is usually a symbolic value without a
 * model, since it is made before the run.
 */
final class Threads {
  private static final Data ORDERED = Data.named(LibraryTypes.ONE_THREAD);
  private static final Data POOL = Data.named("executor");
  private static final Data DIRECT = Data.named("direct executor");

  private Threads() {}

  static @Nullable Val create(LibraryCall call) {
    Val sized =
        Operands.number(call.argument(call.type().equals("ThreadPoolExecutor") ? 1 : 0), 0) == 1
            ? ORDERED
            : POOL;
    if (LibraryMethod.ONE_THREAD.has(call.method())) {
      return ORDERED;
    } else if (LibraryMethod.SIZED_POOL.has(call.method())) {
      return sized;
    }
    return switch (call.method()) {
      case "<init>" ->
          switch (call.type()) {
            case "Thread" -> new Worker(call);
            case "ExecutorCompletionService" -> new Completions(call.argument(0));
            default -> sized;
          };
      case "startVirtualThread" -> new Worker(call).start(call);
      case "sleep" -> sleep(Operands.number(call.argument(0), 0), call);
      case "yield", "onSpinWait" -> sleep(0, call);
      case "newCachedThreadPool",
          "newWorkStealingPool",
          "newVirtualThreadPerTaskExecutor",
          "newThreadPerTaskExecutor" ->
          POOL;
      case "directExecutor", "newDirectExecutorService" -> DIRECT;
      case "listeningDecorator" -> call.argument(0);
      default -> null;
    };
  }

  static @Nullable Val call(Val receiver, LibraryCall call) {
    String method = call.method();
    if (LibraryMethod.SUBMITS.has(method)
        || method.equals("scheduleAtFixedRate")
        || method.equals("scheduleWithFixedDelay")) {
      return startsTask(receiver, call) ? submit(receiver, call.argument(0), call) : null;
    }
    return switch (method) {
      case "invokeAll" -> {
        List<PendingResult> tasks =
            Operands.elements(call, 0).stream().map(task -> submit(receiver, task, call)).toList();
        call.host().awaitUntil(() -> tasks.stream().allMatch(PendingResult::isDone));
        yield Sequence.list(tasks);
      }
      case "awaitTermination", "awaitQuiescence" ->
          Operands.timesOut(call) ? Val.FALSE : finish(call);
      case "close", "isTerminated" -> isExecutor(receiver, call) ? finish(call) : null;
      case "start" -> startsThread(call) ? new Worker(call).start(call) : null;
      case "unstarted", "newThread" ->
          Operands.hasFunction(call) || ThreadApi.makesThread(call.op().type(), method)
              ? new Worker(call)
              : null;
      case "sleep" -> sleep(Operands.number(call.argument(0), 0) * millisOf(receiver), call);
      default -> {
        if (!LibraryMethod.BLOCKS.has(method)
            || !call.op().type().startsWith("java.util.concurrent.")) {
          yield null;
        }
        call.host().awaitUntil(() -> false);
        call.host().doubts(call.op());
        yield Operands.opaque(call);
      }
    };
  }

  static boolean isOrdered(Val executor) {
    return executor.equals(ORDERED);
  }

  static PendingResult submit(Val executor, Val task, LibraryCall call) {
    Supplier<Val> code = () -> call.host().apply(task, List.of(), call.op());
    if (executor.equals(new Literal(LibraryTypes.EVENT_LOOP))) {
      return call.host().defer(call.op(), code);
    }
    return executor.equals(DIRECT) || call.type().equals("SyncTaskExecutor")
        ? Futures.attempt(code)
        : call.host()
            .spawn(
                call.op(),
                isOrdered(executor) || call.type().equals(LibraryTypes.ONE_THREAD),
                code);
  }

  private static boolean isExecutor(Val receiver, LibraryCall call) {
    String type = call.type();
    return receiver.equals(ORDERED)
        || receiver.equals(POOL)
        || receiver.equals(DIRECT)
        || type.equals(LibraryTypes.ONE_THREAD)
        || Guess.EXECUTOR_TYPE.matches(type)
        || type.equals("ForkJoinPool");
  }

  /** Templates have an {@code execute} too, which runs its function in place. */
  private static boolean startsTask(Val receiver, LibraryCall call) {
    return isExecutor(receiver, call)
        || (call.host().isFunction(call.argument(0))
            && (call.op().detaches()
                || Guess.POOL_TYPE.matches(call.type())
                || !call.method().equals("execute")));
  }

  private static boolean startsThread(LibraryCall call) {
    return call.arguments().isEmpty()
        ? call.op().callbacks().stream().anyMatch(each -> each.name().equals("run"))
        : ThreadApi.startsThread(call.op().type(), call.method())
            || (Operands.hasFunction(call) && call.op().detaches());
  }

  private static Val finish(LibraryCall call) {
    call.host().awaitTasks();
    return Val.TRUE;
  }

  private static Val sleep(long millis, LibraryCall call) {
    call.host().sleeps(millis);
    return finish(call);
  }

  private static long millisOf(Val unit) {
    String name = unit instanceof Literal literal ? String.valueOf(literal.value()) : "";
    return switch (Words.afterLastDot(name)) {
      case "MILLISECONDS" -> 1;
      case "SECONDS" -> 1_000;
      case "MINUTES" -> 60_000;
      case "HOURS" -> 3_600_000;
      default -> 0;
    };
  }

  /** A {@code Thread}. */
  private static final class Worker implements Model {
    private final LibraryCall creation;
    private @Nullable PendingResult running;
    private boolean timedOut;

    Worker(LibraryCall creation) {
      this.creation = creation;
    }

    Val start(LibraryCall call) {
      Host host = call.host();
      Val task =
          creation.arguments().stream()
              .filter(host::isFunction)
              .findFirst()
              .orElse(
                  creation.arguments().isEmpty() && creation.receiver() != null
                      ? creation.receiver()
                      : creation.argument(0));
      // The code of an object may have been seen to run at either call.
      Op.Call seen = call.op().callbacks().isEmpty() ? creation.op() : call.op();
      running = host.spawn(creation.op(), false, () -> host.apply(task, List.of(), seen));
      return this;
    }

    /** Returns whether the thread has ended. A limit of zero means no limit. */
    private boolean join(LibraryCall call) {
      PendingResult task = running;
      timedOut =
          task != null
              && !task.isDone()
              && !call.arguments().isEmpty()
              && Operands.number(call.argument(0), 1) != 0
              && call.host().timesOut(call.op());
      // Not Host.await, since the failure of a thread does not reach the one that joins it.
      call.host().awaitUntil(() -> timedOut || task == null || task.isDone());
      return !timedOut;
    }

    @Override
    public @Nullable Val answer(LibraryCall call) {
      return switch (call.method()) {
        case "start" -> start(call);
        case "isAlive" -> timedOut ? TRUE : Val.of(!join(call));
        case "join" -> Val.of(join(call));
        default -> call.method().startsWith("set") ? NULL : null;
      };
    }
  }

  /** A {@code CompletionService}. */
  private static final class Completions implements Model {
    private final Val executor;
    private final Sequence done = new Sequence(Sequence.Kind.QUEUE, List.of());

    Completions(Val executor) {
      this.executor = executor;
    }

    @Override
    public @Nullable Val answer(LibraryCall call) {
      if (!call.method().equals("submit")) {
        return done.answer(call);
      }
      PendingResult task = submit(executor, call.argument(0), call);
      task.whenDone(() -> done.add(task));
      return task;
    }
  }
}

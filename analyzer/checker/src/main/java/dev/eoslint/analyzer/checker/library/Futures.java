package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Literal;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the methods of {@code CompletableFuture} and similar futures, such as {@code get} and
 * {@code allOf}, so that the model checker sees whether code waits for a send or task. A failure is
 * kept as it was thrown, and wrapped only by a wait.
 */
final class Futures {
  /** The result of a settled need by which a promise remembers that it was asked if it is done. */
  private static final Val ASKED = new Literal("asked whether done");

  private Futures() {}

  static @Nullable Val create(LibraryCall call) {
    return switch (call.method()) {
      case "<init>", "create" -> new PendingResult();
      case "completedFuture", "completedStage", "immediateFuture", "immediateVoidFuture" ->
          completed(call.argument(0));
      case "failedFuture", "failedStage", "immediateFailedFuture" -> {
        PendingResult failed = new PendingResult();
        failed.fail(Operands.failure(call.argument(0)));
        yield failed;
      }
      case "runAsync", "supplyAsync" -> Threads.submit(call.argument(1), call.argument(0), call);
      case "allOf", "allAsList" -> all(promises(Operands.spread(call)));
      case "anyOf" -> any(promises(Operands.spread(call)), call);
      case "addCallback" -> listen(promiseOf(call.argument(0)), call.argument(1), call);
      case "getUnchecked" -> join(promiseOf(call.argument(0)), "UncheckedExecutionException", call);
      default -> null;
    };
  }

  static @Nullable Val call(PendingResult self, LibraryCall call) {
    boolean pending = !self.isDone();
    switch (LibraryNames.COMPLETIONS.meaningOf(call.method())) {
      case "complete" -> self.complete(call.argument(0));
      case "resume" -> {
        if (call.argument(0) instanceof Failure failure) {
          self.fail(failure);
        } else {
          self.complete(call.argument(0));
        }
      }
      case "fail" -> self.fail(Operands.failure(call.argument(0)));
      default -> {
        return query(self, call);
      }
    }
    return Val.of(pending);
  }

  private static @Nullable Val query(PendingResult self, LibraryCall call) {
    return switch (call.method()) {
      case "get" -> {
        if (!self.isDone() && Operands.timesOut(call)) {
          throw new Thrown(Failure.of(Exceptions.FUTURE_TIMEOUT));
        }
        yield join(self, "ExecutionException", call);
      }
      case "completeOnTimeout" ->
          !self.isDone() && call.host().timesOut(call.op()) ? completed(call.argument(0)) : self;
      case "join" -> join(self, "CompletionException", call);
      case "getNow", "resultNow" ->
          self.isDone() ? join(self, "CompletionException", call) : call.argument(0);
      case "asMono" -> (Publisher) out -> out.accept(Values.await(self, call.host()));
      case "future" -> self;
      case "exceptionNow" -> failureOf(self);
      case "isDone" -> Val.of(isDone(self, call));
      case "isCompletedExceptionally" -> Val.of(self.failure().isPresent());
      case "isCancelled", "cancel" -> Val.FALSE;

      case "addCallback" ->
          call.arguments().size() == 1
              ? listen(self, call.argument(0), call)
              : after(self, call, () -> tell(self, call));
      case "addListener" -> after(self, call, () -> Operands.apply(call, 0));
      default -> LibraryMethod.SAME_FUTURE.has(call.method()) ? self : stage(self, call);
    };
  }

  private static @Nullable Val stage(PendingResult self, LibraryCall call) {
    String method = call.method();
    String name =
        method.endsWith("Async") ? method.substring(0, method.length() - "Async".length()) : method;
    return switch (name) {
      case "thenApply", "thenAccept", "thenCompose" ->
          after(self, call, () -> Operands.apply(call, 0, outcome(self)));
      case "thenRun" ->
          after(
              self,
              call,
              () -> {
                outcome(self);
                return Operands.apply(call, 0);
              });
      case "thenCombine", "thenAcceptBoth", "runAfterBoth" -> {
        PendingResult other = promiseOf(call.argument(0));
        PendingResult both = all(List.of(self, other));
        yield after(both, call, () -> Operands.apply(call, 1, outcome(self), outcome(other)));
      }
      case "whenComplete" ->
          after(
              self,
              call,
              () -> {
                observe(self, call);
                return outcome(self);
              });
      case "handle" -> after(self, call, () -> recovered(self, observe(self, call), call));
      case "exceptionally", "exceptionallyCompose" -> after(self, call, () -> fallback(self, call));
      default -> null;
    };
  }

  @CanIgnoreReturnValue
  private static Val observe(PendingResult done, LibraryCall call) {
    return Operands.apply(call, 0, done.result(), failureOf(done));
  }

  private static Val tell(PendingResult done, LibraryCall call) {
    return done.failure().isPresent()
        ? Operands.apply(call, 1, failureOf(done))
        : Operands.apply(call, 0, done.result());
  }

  private static Val fallback(PendingResult done, LibraryCall call) {
    return done.failure().isEmpty()
        ? done.result()
        : recovered(done, Operands.apply(call, 0, failureOf(done)), call);
  }

  /** A handler that answers with a future has ended the failure only once that succeeds. */
  private static Val recovered(PendingResult source, Val result, LibraryCall call) {
    if (source.failure().isPresent()) {
      PendingResult fallback = promiseOf(result);
      fallback.whenDone(() -> {
        if (fallback.failure().isEmpty()) {
          call.host().handled(call.op());
        }
      });
    }
    return result;
  }

  /** Returns the promise of code that runs once {@code source} is done, however it ends. */
  private static PendingResult after(PendingResult source, LibraryCall call, Supplier<Val> code) {
    boolean composes = call.method().contains("Compose");
    PendingResult next = new PendingResult();
    next.dependsOn(List.of(source));
    source.whenDone(() -> {
      PendingResult ran =
          call.method().endsWith("Async")
              ? call.host()
                  .spawn(call.op(), Threads.isOrdered(Operands.last(call.arguments())), code)
              : attempt(code);
      next.dependsOn(List.of(ran));
      ran.whenDone(() ->
          follow(next, composes && ran.result() instanceof PendingResult inner ? inner : ran));
    });
    return next;
  }

  static PendingResult orElse(PendingResult source, Function<Failure, Val> fallback) {
    PendingResult next = new PendingResult();
    next.dependsOn(List.of(source));
    source.whenDone(() -> {
      PendingResult ran =
          source.failure().map(failure -> attempt(() -> fallback.apply(failure))).orElse(source);
      follow(next, ran.result() instanceof PendingResult inner ? inner : ran);
    });
    return next;
  }

  static PendingResult attempt(Supplier<Val> code) {
    PendingResult promise = new PendingResult();
    try {
      promise.complete(code.get());
    } catch (Thrown thrown) {
      promise.fail(thrown.failure());
    }
    return promise;
  }

  private static void follow(PendingResult follower, PendingResult leader) {
    follower.dependsOn(follower.equals(leader) ? List.of() : List.of(leader));
    leader.whenDone(() ->
        leader.failure().ifPresentOrElse(follower::fail, () -> follower.complete(leader.result())));
  }

  private static PendingResult all(List<PendingResult> parts) {
    PendingResult all = new PendingResult();
    all.dependsOn(parts);
    Runnable check =
        () -> {
          if (parts.stream().allMatch(PendingResult::isDone)) {
            parts.forEach(part -> part.failure().ifPresent(all::fail));
            all.complete(Sequence.list(parts.stream().map(PendingResult::result).toList()));
          }
        };
    parts.forEach(part -> part.whenDone(check));
    check.run();
    return all;
  }

  /**
   * A wait runs only the last part, which leaves the most work unfinished. One row stands for all
   * that a query finds, so the future of another may complete first.
   */
  private static PendingResult any(List<PendingResult> parts, LibraryCall call) {
    if (parts.size() == 1 && call.host().oneStandsForMany()) {
      return completed(Val.NULL);
    }
    PendingResult any = new PendingResult();
    parts.forEach(part -> follow(any, part));
    return any;
  }

  private static Val listen(PendingResult source, Val callback, LibraryCall call) {
    return after(
        source,
        call,
        () -> {
          boolean failed = source.failure().isPresent();
          List<Val> arguments = List.of(failed ? failureOf(source) : source.result());
          return call.host()
              .applyMethod(callback, failed ? "onFailure" : "onSuccess", arguments, call.op())
              .orElse(Val.NULL);
        });
  }

  private static Val join(PendingResult promise, String wrapper, LibraryCall call) {
    try {
      return Values.await(promise, call.host());
    } catch (Thrown thrown) {
      throw new Thrown(
          thrown.failure().is(wrapper) ? thrown.failure() : Failure.of(wrapper, thrown.failure()));
    }
  }

  /** Says no once, as a check that does not wait must see, and then lets a loop that polls end. */
  private static boolean isDone(PendingResult promise, LibraryCall call) {
    if (promise.isDone()) {
      return true;
    } else if (promise.needs().stream().anyMatch(need -> need.result().equals(ASKED))) {
      call.host().await(promise);
    } else {
      List<PendingResult> needs = new ArrayList<>(promise.needs());
      needs.add(completed(ASKED));
      promise.dependsOn(needs);
    }
    return promise.isDone();
  }

  @CanIgnoreReturnValue
  static Val outcome(PendingResult done) {
    if (done.failure().isPresent()) {
      throw new Thrown(done.failure().get());
    }
    return done.result();
  }

  static Val failureOf(PendingResult promise) {
    return promise.failure().isPresent() ? promise.failure().get() : Val.NULL;
  }

  private static PendingResult completed(Val value) {
    return attempt(() -> value);
  }

  private static PendingResult promiseOf(Val value) {
    return value instanceof PendingResult promise ? promise : completed(value);
  }

  private static List<PendingResult> promises(List<Val> values) {
    return values.stream().map(Futures::promiseOf).toList();
  }
}

package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Watched;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Simulates retries and fallbacks, as those of Spring Retry and Resilience4j. It runs code again
 * when it fails, and runs the recovery method when no attempt is left.
 */
record Retries(Machine machine) {
  Val around(AroundAdvice.Retry retry, Val self, List<Val> arguments, Supplier<Val> code) {
    Function<Failure, Val> recovery = failure -> recover(retry, failure, self, arguments);
    Watched watched = retry.attempts().watched();
    if (watched == Watched.FUTURE || watched == Watched.CALL_AS_FUTURE) {
      Val first = watched == Watched.FUTURE ? code.get() : failingLater(retry.site(), code);
      return afterFuture(first, 1, retry, code, recovery);
    }
    Val result = retrying(retry.attempts(), code, recovery);
    if (watched == Watched.CALL_AND_CHAIN && result instanceof Publisher chain) {
      return (Publisher)
          onNext -> {
            Val instead =
                retrying(
                    retry.attempts(),
                    () -> {
                      chain.subscribe(onNext);
                      return Val.NULL;
                    },
                    failure -> Values.await(recovery.apply(failure), machine.host));
            if (!instead.equals(Val.NULL)) {
              onNext.accept(instead);
            }
          };
    } else if (watched == Watched.CALL_AND_CHAIN
        && result instanceof PendingResult
        && !retry.recoveries().isEmpty()) {
      // The fallback would also take the failure of the future.
      machine.doubt(retry.site(), Run.Doubt.UNKNOWN_CALL);
    }
    return result;
  }

  /** The failure is lost here unless a caller looks at the future. */
  private Val failingLater(Site proxy, Supplier<Val> code) {
    try {
      return code.get();
    } catch (Thrown thrown) {
      PendingResult failed = new PendingResult();
      failed.fail(thrown.failure());
      return handling(proxy, RunEvent.Detail.NONE, () -> failed);
    }
  }

  /**
   * Returns a future that ends as {@code result} does, or else as the next attempt or a fallback.
   */
  private Val afterFuture(
      Val result,
      int attempt,
      AroundAdvice.Retry retry,
      Supplier<Val> code,
      Function<Failure, Val> recovery) {
    if (!(result instanceof PendingResult future)
        || (attempt >= retry.attempts().count() && retry.recoveries().isEmpty())) {
      return result;
    }
    return Values.recovered(
        future,
        failure -> {
          machine.spend();
          if (attempt >= retry.attempts().count()) {
            return recovery.apply(failure);
          }
          return machine.scheduler.spawn(
              retry.site(),
              false,
              () -> {
                awaitRetry(retry.attempts());
                return Values.await(
                    afterFuture(code.get(), attempt + 1, retry, code, recovery), machine.host);
              });
        });
  }

  Val retrying(
      AroundAdvice.Attempts attempts, Supplier<Val> code, Function<Failure, Val> recovery) {
    for (int attempt = 1; ; attempt++) {
      try {
        return code.get();
      } catch (Thrown thrown) {
        machine.spend();
        if (attempt >= Math.min(attempts.count(), Evaluator.MOST_ROUNDS)
            || !isRetried(thrown.failure(), attempts)) {
          return recovery.apply(thrown.failure());
        }
        awaitRetry(attempts);
      }
    }
  }

  private void awaitRetry(AroundAdvice.Attempts attempts) {
    machine.run.sleptMillis += attempts.backOffMillis();
    if (!attempts.certain()) {
      machine.host.guessesRetry();
    }
  }

  /** Makes a call without its {@link AroundAdvice.Fallback}, whose code is among its callbacks. */
  Val withFallback(LibraryCall call, Function<LibraryCall, Val> perform) {
    Op.Call op = call.op();
    Op.Call bare =
        new Op.Call(
            op.site(),
            op.type(),
            op.method(),
            op.receiver(),
            op.arguments(),
            op.step(),
            List.of(),
            op.detaches(),
            op.advice().subList(1, op.advice().size()));
    List<Routine> code =
        op.callbacks().stream()
            .filter(each ->
                !(call.argument(0) instanceof Closure given
                    && given.routine().site().equals(each.site())))
            .toList();
    Val result =
        retrying(
            AroundAdvice.Attempts.ONE,
            () ->
                perform.apply(
                    new LibraryCall(bare, call.receiver(), call.arguments(), call.host())),
            failure ->
                recovering(
                    code.isEmpty() ? op.site() : code.get(code.size() - 1).site(),
                    () -> fallBack(code, call, failure)));
    if (result instanceof Publisher || result instanceof PendingResult) {
      // The fallback would also take a failure that comes later.
      machine.host.doubts(op);
    }
    return result;
  }

  /** Runs one of {@code code}. A factory of Feign first makes the fallback from the failure. */
  private Val fallBack(List<Routine> code, LibraryCall call, Failure failure) {
    Val made = Val.NULL;
    for (int index = 0; index < code.size(); index++) {
      Routine next = code.get(index);
      boolean last = index == code.size() - 1;
      Val owner = made instanceof Instance ? made : Data.named(next.owner());
      if (!last && next.name().equals("create")) {
        made = machine.routines.enter(next, owner, List.of(failure));
      } else if (made instanceof Closure function) {
        return machine.routines.call(function, call.arguments());
      } else if (last || mayTake(next, failure)) {
        List<Val> given = new ArrayList<>(call.arguments());
        given.removeIf(machine.host::isFunction);
        given.add(failure);
        return machine.routines.enter(next, owner, given);
      }
    }
    return Data.named("fallback");
  }

  /** The outermost exception that either list names decides. */
  private static boolean isRetried(Failure failure, AroundAdvice.Attempts attempts) {
    if (failure.isAnyOf(attempts.noRetryFor())) {
      return false;
    } else if (failure.isAnyOf(attempts.retryFor())) {
      return true;
    } else if (attempts.seesCauses() && failure.cause() instanceof Failure cause) {
      return isRetried(cause, attempts);
    }
    return attempts.retryFor().isEmpty();
  }

  private Val recover(AroundAdvice.Retry retry, Failure failure, Val self, List<Val> arguments) {
    AroundAdvice.Recovery recovery = closest(retry, failure).orElseThrow(() -> new Thrown(failure));
    Routine routine = recovery.routine();
    List<Val> given = new ArrayList<>(arguments);
    if (recovery.position() >= 0) {
      given.add(Math.min(recovery.position(), given.size()), failure);
    }
    Val owner =
        self instanceof Instance object && !object.types.contains(routine.owner())
            ? Data.named(routine.owner())
            : self;
    return recovering(routine.site(), () -> machine.routines.enter(routine, owner, given));
  }

  /**
   * Returns the method for the closest type. The search throws only a few of the exceptions of an
   * outage, so it also tries each method for another one before those for all exceptions.
   */
  private Optional<AroundAdvice.Recovery> closest(AroundAdvice.Retry retry, Failure failure) {
    if (failure.isAnyOf(retry.notRecoverable())) {
      return Optional.empty();
    }
    Optional<AroundAdvice.Recovery> known =
        failure.types().stream()
            .flatMap(
                type -> retry.recoveries().stream().filter(each -> each.exception().equals(type)))
            .findFirst();
    List<String> general = Exceptions.lineage(Exceptions.UNCHECKED);
    for (AroundAdvice.Recovery other : retry.recoveries()) {
      if (other.ofOutage()
          && !failure.is(other.exception())
          && known
              .map(found ->
                  general.contains(found.exception())
                      || Exceptions.lineage(other.exception()).contains(found.exception()))
              .orElse(true)
          && mayTake(other.routine(), failure)) {
        return Optional.of(other);
      }
    }
    return known;
  }

  /** Lets the search try both that a method takes a failure and that it does not. */
  private boolean mayTake(Routine recovery, Failure failure) {
    return machine.decisions.decide(Data.at(recovery.site()).and(failure), recovery.site(), true);
  }

  /** Runs the code that takes a failure when no attempt is left. */
  Val recovering(Site site, Supplier<Val> code) {
    return handling(site, RunEvent.Detail.BY_RECOVERER, code);
  }

  /** Runs code as the handler of a failure. */
  Val handling(Site site, RunEvent.Detail detail, Supplier<Val> code) {
    SimulatedThread thread = machine.thread;
    machine.log(RunEvent.Kind.CAUGHT, site, thread.records, detail);
    thread.handlers++;
    try {
      Val result = code.get();
      machine.log(RunEvent.Kind.HANDLED, site, thread.records, detail);
      return result;
    } finally {
      thread.handlers--;
    }
  }
}

package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of Vavr's {@code Try}, which holds the result of code or what it has
 * thrown. It simulates methods such as {@code Try.of} and {@code map}, which can hide a failure as
 * a {@code catch} does.
 */
record VavrTry(Val result, @Nullable Failure failure) implements Val.Composite {
  @Override
  public Iterable<Val> parts() {
    return List.of(result);
  }

  /** Returns the result of a call that makes or uses one; empty for any other call. */
  static Optional<Val> call(LibraryCall call, Machine machine) {
    if (!(call.receiver() instanceof VavrTry) && !call.op().type().equals("io.vavr.control.Try")) {
      return Optional.empty();
    } else if (!LibraryNames.TRIES.has(call.method())) {
      machine.host.doubts(call.op());
      return Optional.empty();
    }
    Val receiver = call.receiver();
    String method = LibraryNames.TRIES.meaningOf(call.method());
    if (receiver == null) {
      return Optional.of(
          switch (method) {
            case "success" -> new VavrTry(call.argument(0), null);
            case "failure" -> new VavrTry(Val.NULL, failureOf(call.argument(0)));
            default -> attempt(call, () -> apply(call, Val.NULL));
          });
    }
    VavrTry self = of(receiver);
    Failure failure = self.failure;
    return Optional.of(
        failure == null
            ? self.afterSuccess(method, call)
            : self.afterFailure(method, failure, call, machine));
  }

  private Val afterSuccess(String method, LibraryCall call) {
    return switch (method) {
      case "map" -> attempt(call, () -> apply(call, result));
      case "flatMap" -> attempt(call, () -> apply(call, result)).flat();
      case "andThen", "andFinally" -> unless(attempt(call, () -> apply(call, result)));
      case "fold" -> apply(call, result);
      case "get", "getOrElse", "getOrElseThrow", "getCause" -> result;
      case "isSuccess" -> Val.TRUE;
      case "isFailure" -> Val.FALSE;
      default -> this;
    };
  }

  private Val afterFailure(String method, Failure thrown, LibraryCall call, Machine machine) {
    if (call.arguments().size() == 2
        && call.argument(0) instanceof Val.Literal literal
        && literal.value() instanceof String type
        && !thrown.is(type)) {
      return this;
    }
    Val handler = method.equals("fold") ? call.argument(0) : last(call);
    Supplier<Val> handle =
        () ->
            new Retries(machine)
                .handling(
                    call.op().site(),
                    RunEvent.Detail.NONE,
                    () -> call.host().apply(handler, List.of(thrown), call.op()));
    return switch (method) {
      case "onFailure" -> {
        var _ = handle.get();
        yield this;
      }
      case "recover" -> attempt(call, handle);
      case "recoverWith" -> attempt(call, handle).flat();
      case "andFinally" -> unless(attempt(call, () -> apply(call, Val.NULL)));
      case "fold", "getOrElse" -> call.host().isFunction(handler) ? handle.get() : handler;
      case "get" -> throw new Thrown(thrown);
      case "getOrElseThrow" -> throw new Thrown(failureOf(apply(call, thrown)));
      case "getCause" -> thrown;
      case "isSuccess" -> Val.FALSE;
      case "isFailure" -> Val.TRUE;
      default -> this;
    };
  }

  private VavrTry unless(VavrTry next) {
    return next.failure == null ? this : next;
  }

  private VavrTry flat() {
    return failure == null ? of(result) : this;
  }

  private static VavrTry of(Val value) {
    return value instanceof VavrTry tried ? tried : new VavrTry(Data.of("get", value), null);
  }

  private static Failure failureOf(Val value) {
    return value instanceof Failure failure ? failure : Failure.of("RuntimeException");
  }

  private static Val last(LibraryCall call) {
    return call.argument(Math.max(0, call.arguments().size() - 1));
  }

  private static Val apply(LibraryCall call, Val argument) {
    return call.host().apply(last(call), List.of(argument), call.op());
  }

  private static VavrTry attempt(LibraryCall call, Supplier<Val> code) {
    try {
      return new VavrTry(code.get(), null);
    } catch (Thrown thrown) {
      call.host().handled(call.op());
      return new VavrTry(Val.NULL, thrown.failure());
    }
  }
}

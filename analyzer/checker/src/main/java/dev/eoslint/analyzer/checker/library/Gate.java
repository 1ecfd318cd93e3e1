package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.Val;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a {@code CountDownLatch} or a {@code Semaphore}. Waiting on it runs
 * pending tasks until the count lets the caller go on.
 */
final class Gate implements Model {
  /** Stands for a count that is not known, and is more than a run can use up. */
  private static final long MANY = 1_000;

  private final Val initial;
  private long count;

  private Gate(Val initial) {
    this.initial = initial;
    this.count = Operands.number(initial, MANY);
  }

  static @Nullable Val create(LibraryCall call) {
    return call.method().equals("<init>") ? new Gate(call.argument(0)) : null;
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    switch (call.method()) {
      case "countDown" -> count = Math.max(0, count - 1);
      case "release" -> count += permits(call);
      case "getCount", "availablePermits" -> {
        return Operands.isNumber(initial) ? Num.size(count) : Operands.opaque(call);
      }
      case "await" -> {
        if (Operands.timesOut(call)) {
          return FALSE;
        }
        call.host().awaitUntil(() -> count == 0);
        return Val.of(count == 0 || !Operands.isNumber(initial));
      }
      case "acquire", "acquireUninterruptibly", "tryAcquire" -> {
        long wanted = permits(call);
        if (call.method().startsWith("acquire") || call.arguments().size() > 1) {
          call.host().awaitUntil(() -> count >= wanted);
        }
        boolean free = count >= wanted;
        count -= free ? wanted : 0;
        return Val.of(free);
      }
      default -> {
        return null;
      }
    }
    return NULL;
  }

  /**
   * An unknown number is taken to be all permits, which is how a program waits for all its tasks.
   */
  private long permits(LibraryCall call) {
    return call.arguments().size() % 2 == 0
        ? 1
        : Operands.number(call.argument(0), Operands.number(initial, MANY));
  }
}

package dev.eoslint.analyzer.checker;

import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.library.ReactiveOperator;
import dev.eoslint.analyzer.knowledge.library.ThreadApi;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.Set;

/**
 * Guesses from its name whether a library call may start work that ends after the caller has
 * returned, such as {@code executor.submit(task)}. An offset commit could overtake such work, so
 * this helps to decide whether a pipeline needs the model checker. It errs towards yes.
 */
public final class LateWork {
  /** These open a database transaction that no framework ends, or show that one is open. */
  private static final Set<String> MANUAL_TRANSACTION =
      Set.of(
          "setAutoCommit", "openSession", "begin", "beginTransaction", "getTransaction", "commit");

  private static final Set<ReactiveOperator.Kind> SUBSCRIBING =
      Set.of(ReactiveOperator.Kind.SUBSCRIBE, ReactiveOperator.Kind.TO_FUTURE);

  private LateWork() {}

  /**
   * Returns whether a call may start such work.
   *
   * @param type the qualified name of the receiver's type; empty if it is not known
   * @param detaches whether it may run its first argument on another thread
   */
  public static boolean mayStartAt(String type, String method, boolean detaches) {
    return startsTask(type, method, detaches)
        || Guess.ASYNC_METHOD.matches(method)
        || LibraryName.ASYNC_CLIENT.matches(type)
        || type.equals("io.vertx.core.eventbus.EventBus")
        || SUBSCRIBING.contains(ReactiveOperator.of(method).kind())
        || MANUAL_TRANSACTION.contains(method);
  }

  /** Templates have an {@code execute} too, and stopwatches a {@code start}. */
  private static boolean startsTask(String type, String method, boolean detaches) {
    if (method.equals("execute")) {
      return detaches || Guess.EXECUTOR_TYPE.matches(type) || Guess.POOL_TYPE.matches(type);
    }
    return LibraryMethod.SUBMITS.has(method)
        || LibraryMethod.STARTS_TASK.has(method)
        || LibraryMethod.INVOKES_TASKS.has(method)
        || method.startsWith("schedule")
        || ThreadApi.makesThread(type, method)
        || ThreadApi.startsThread(type, method)
        || (method.equals("start") && (detaches || type.equals("java.lang.Thread")));
  }
}

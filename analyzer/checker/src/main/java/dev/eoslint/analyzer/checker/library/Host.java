package dev.eoslint.analyzer.checker.library;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The services that library models need from the simulator, such as calling a lambda, deciding an
 * unknown condition, and starting or awaiting a task. The interface keeps the models independent of
 * the package {@code machine}, which implements it.
 */
public interface Host {
  /**
   * Calls a function: a lambda, or an object whose method is among the callbacks of {@code call}.
   * An unknown function returns what its arguments flow into.
   */
  @CanIgnoreReturnValue
  Val apply(Val function, List<Val> arguments, Op.Call call);

  /** Calls the method {@code name} of an object, if it is among the callbacks of {@code call}. */
  @CanIgnoreReturnValue
  Optional<Val> applyMethod(Val object, String name, List<Val> arguments, Op.Call call);

  boolean isFunction(Val value);

  /** Returns the truth of a condition; the search tries both ways of one that is not known. */
  boolean decide(Val condition, Site site, boolean usual);

  /** Returns {@code left OPERATOR right} as a program computes it. */
  Val operate(String operator, Val left, Val right, Site site);

  /**
   * Runs {@code code} as the round of a loop for {@code element}, whose record its steps are for.
   */
  @CanIgnoreReturnValue
  Val forElement(Val element, Supplier<Val> code);

  /**
   * Returns the elements of an {@link Aggregate}, or one that stands for those of another value.
   */
  List<Val> elements(Val collection);

  /** Says that {@code call} puts {@code element} into {@code collection}. */
  void stores(Aggregate collection, Val element, Op.Call call);

  /** Says that a collection answers {@code call} that it already has {@code key}. */
  void finds(Val key, Op.Call call);

  /**
   * Notes that a lookup in memory finds nothing, since the call at {@code removal} has taken its
   * entry.
   */
  void misses(Val key, Site removal, Op.Call call);

  /** Says that {@code call} ends a failure, as a {@code catch} does that does not rethrow. */
  void handled(Op.Call call);

  /**
   * Starts a task, which runs as late as the program allows.
   *
   * @param ordered whether it runs after the tasks that were started before it
   * @param task fails the promise by throwing {@link Thrown}
   */
  @CanIgnoreReturnValue
  PendingResult spawn(Op.Call call, boolean ordered, Supplier<Val> task);

  /** Starts a task that the current thread runs once it waits. */
  PendingResult defer(Op.Call call, Supplier<Val> task);

  /** Runs what {@code promise} depends on, and other pending work only if that is not enough. */
  void await(PendingResult promise);

  /** Runs pending tasks and sends, one by one, until {@code done} holds or none is left. */
  void awaitUntil(BooleanSupplier done);

  /** Returns whether {@code call}, a wait with a time limit, gives up now. */
  boolean timesOut(Op.Call call);

  /** Returns a limit on a number of records, or 1 where the search has the records exceed it. */
  Val limit(Val limit, Site site);

  /** Runs all pending tasks, but completes no send that they do not wait for. */
  void awaitTasks();

  /** Says that the thread sleeps; the length is 0 if it is not known. */
  void sleeps(long millis);

  /** Says that the result of the run rests on a call whose meaning is not known. */
  void doubts(Op.Call call);

  /** Says that a failure is retried under a policy that may exclude it. */
  default void guessesRetry() {}

  /** Returns whether a list has one element however long it is, as the rows of a sender have. */
  default boolean oneStandsForMany() {
    return false;
  }
}

package dev.eoslint.analyzer.knowledge.library;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The traits that {@code library-methods.txt} gives to the methods of libraries. */
public enum LibraryMethod {
  /** Changes a collection or an atomic variable. */
  CHANGES,
  /** May make a collection or a map larger. */
  ADDS,
  /** Puts its argument into a collection or a map, whatever that already holds. */
  INSERTS,
  /** Puts one element into a queue. */
  ENQUEUES,
  /** Takes elements out of a queue. */
  TAKES,
  /** Sets an atomic variable. */
  SETS,
  /** Raises an atomic counter and returns its value. */
  COUNTS,
  /** Changes the entries of a map or of properties. */
  WRITES_MAP,
  /** Gives an element to a reactive sink. */
  EMITS,
  /** Returns some or all of the elements of a collection or stream, as they are. */
  SAME_ELEMENTS,
  /** Leaves some elements out, or makes a collection that can change. */
  LEAVES_OUT,
  /** Makes a stream of what a function returns for each element. */
  MAPS,
  /** Runs a function for each element, for its effect. */
  FOR_EACH,
  /** Returns something that is empty if and only if its receiver is. */
  SAME_ANSWER,
  /** Returns something that is there, or more than zero, only if its receiver is not empty. */
  TELLS_ANSWER,
  /** Returns the answer of a query in another form. */
  UNWRAPS_ANSWER,
  /** Creates an executor with one thread. */
  ONE_THREAD,
  /** Creates an executor that keeps the order of its tasks if its size is 1. */
  SIZED_POOL,
  /** Gives a task to an executor. */
  SUBMITS,
  /** Runs a function on another thread, without an executor as its receiver. */
  STARTS_TASK,
  /** Runs a function when a future is done. */
  CALLS_BACK,
  /** Calls back, and has a name that only futures use. */
  STAGE,
  /** Turns the failure of a future into a result. */
  RECOVERS,
  /** Takes a second future before its function. */
  COMBINES,
  /** Returns what stands for the future that it is called on. */
  SAME_FUTURE,
  /** Waits for a future and returns its result. */
  JOINS,
  /** Waits for a latch or an executor, which can stand for any task. */
  AWAITS_TASKS,
  /** Gives several tasks to an executor and waits. */
  INVOKES_TASKS,
  /** Returns whether its wait ended in time. */
  TIMES_OUT,
  /** Blocks its thread until something else happens. */
  BLOCKS,
  /** May throw {@code InterruptedException}. */
  INTERRUPTIBLE,
  /** Bears on threads, transactions, keys or deadlines. */
  CONTROLS,
  /** Only reads what it is given. */
  READS_ARGUMENTS,
  /** Is taken not to throw on a collection of the JDK. */
  SAFE_ON_COLLECTION,
  /** Is taken not to throw. Listed by type. */
  NEVER_THROWS,
  /** Only computes a result. Listed under {@code value}, for receivers of unknown type. */
  COMPUTES,
  /** Returns a text or number that depends on its operands alone. Listed by type. */
  DETERMINISTIC,
  /** Returns a supplier that calls its argument once. Listed by type. */
  MEMOIZES,
  /** Ends the process. Listed by type. */
  EXITS;

  private static final Map<String, Set<LibraryMethod>> TRAITS =
      NameTable.read(
          "library-methods.txt",
          row ->
              row.stream()
                  .map(LibraryMethod::valueOf)
                  .collect(Collectors.toCollection(() -> EnumSet.noneOf(LibraryMethod.class))));

  private static final Map<String, Map<String, Set<LibraryMethod>>> BY_TYPE =
      NameTable.byHeading(TRAITS);

  /** Returns whether the methods of this name have the trait. */
  public boolean has(String method) {
    Set<LibraryMethod> traits = TRAITS.get(method);
    return traits != null && traits.contains(this);
  }

  /** Returns whether the trait is listed for a method under the qualified name of its type. */
  public boolean has(String type, String method) {
    Map<String, Set<LibraryMethod>> methods = BY_TYPE.get(type);
    Set<LibraryMethod> traits = methods == null ? null : methods.get(method);
    return type.isEmpty() ? has(method) : traits != null && traits.contains(this);
  }
}

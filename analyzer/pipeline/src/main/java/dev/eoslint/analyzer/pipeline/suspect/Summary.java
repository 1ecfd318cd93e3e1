package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.call.Work;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The method summary of the suspect pass: what a piece of code does, with all that it calls on its
 * own thread. It lists the sends and writes, the failures that escape, and whether the code
 * rethrows, retries, waits or commits.
 */
final class Summary {

  /** What code can do with a record or a failure, apart from the calls in {@link #work}. */
  enum Act {
    THROWS,
    /** Ends the process, so no handler further up sees the failure. */
    EXITS,
    /** Has the record processed again: by a seek, a negative acknowledgment or recursion. */
    RETRIES,
    /** Saves the record's data in a store, a topic or a collection, as a dead letter does. */
    KEEPS,
    /** Stores or sends a value that a handler has set, such as a status of {@code FAILED}. */
    RECORDS,
    /** Deletes a row or releases a lock. Unlike {@link #KEEPS}, this write saves no data. */
    REMOVES,
    /** Puts a failure in a variable, a collection or a future, where other code can see it. */
    SIGNALS,
    /** Takes records out of a buffer apart from the pipeline, as a scheduled flush does. */
    EMPTIES,
    /** Empties a buffer only after its content is written, so a failed write loses nothing. */
    RETAINS,
    /** Sends a bulk request without waiting for it to fill up, so no record stays buffered. */
    WRITES_BULK,
    WAITS,
    COMMITS,
    POLLS
  }

  /**
   * The failure of a call on its way up the stack.
   *
   * @param wrapper the exception that a handler has thrown in its place
   */
  record Escape(Work work, Optional<JavaType> wrapper) {}

  final Map<Site, Work> work = new LinkedHashMap<>();
  final Map<Site, Escape> escapes = new LinkedHashMap<>();
  final Set<Act> acts = EnumSet.noneOf(Act.class);

  /**
   * The offset commits that always run in this code before it has done any work. If the caller
   * works on the record afterward, the commit is too early.
   */
  final List<SuspectCandidate> commits = new ArrayList<>();

  /**
   * The handlers that report a failure only through the method's result, as with {@code return
   * false}. They become suspects again if the caller ignores that result.
   */
  final List<SuspectCandidate> answers = new ArrayList<>();

  /**
   * The work handed to another thread, a queue or a buffer so far. A later wait on a latch or a
   * pool does not say which task it is for, so it counts for all of them.
   */
  final Set<SuspectCandidate> tasks = new LinkedHashSet<>();

  /**
   * The operators that replace a failure with a value, such as {@code onErrorReturn}. They are
   * cleared of suspicion if the code waits for that value and uses it.
   */
  final Set<SuspectCandidate> fallbacks = new LinkedHashSet<>();

  /**
   * The calls in a reactive chain that this code subscribes to. Their failures go to the subscriber
   * instead of up the stack, even if an earlier statement built the chain.
   */
  final Set<Site> subscribed = new LinkedHashSet<>();

  /**
   * The handlers that note a failure in a variable or a result, as with {@code status = FAILED}.
   * The failure counts as recorded if later code stores or sends that value.
   */
  final Set<SuspectCandidate> outcomes = new LinkedHashSet<>();

  /**
   * The indexes of the parameters on which the method notes a failure, as with {@code
   * order.setStatus(FAILED)}. The caller's arguments then carry that outcome.
   */
  final Set<Integer> marked = new TreeSet<>();

  Operand result = Operand.UNKNOWN;

  /** The values of the {@code yield} statements, for the enclosing switch expression. */
  Operand yielded = Operand.UNKNOWN;

  /** The type of the exception that this code creates and throws, if any. */
  Optional<JavaType> thrown = Optional.empty();

  void add(Work call) {
    work.putIfAbsent(call.site(), call);
    fails(call, Optional.empty());
  }

  void fails(Work call, Optional<JavaType> wrapper) {
    escapes.putIfAbsent(call.site(), new Escape(call, wrapper));
  }

  /** Notes that this code catches the failure of {@code call}, so that callers do not see it. */
  void handles(Work call) {
    work.putIfAbsent(call.site(), call);
    escapes.remove(call.site());
  }

  /**
   * Returns whether this code makes the call and catches its failure. Sends and other asynchronous
   * calls never count: they may be missing from {@link #escapes} only because nothing has waited
   * for them yet.
   */
  boolean hasHandled(Work call) {
    return work.containsKey(call.site())
        && !escapes.containsKey(call.site())
        && !Futures.isUnfinished(call.meaning().name(), call.meaning());
  }

  boolean does(Act act) {
    return acts.contains(act);
  }

  /** Merges the summary of a method or lambda that this code calls. */
  void addCalled(Summary callee) {
    callee.work.forEach(work::putIfAbsent);
    callee.escapes.forEach(escapes::putIfAbsent);
    acts.addAll(callee.acts);
    tasks.addAll(callee.tasks);
    fallbacks.addAll(callee.fallbacks);
    if (callee.result.is(Operand.Trait.OUTCOME) || !callee.marked.isEmpty()) {
      outcomes.addAll(callee.outcomes);
    }
    thrown = thrown.isPresent() ? thrown : callee.thrown;
  }

  /** Merges the summary of a statement of the same method, including what it returns. */
  void addPart(Summary part) {
    escapes.keySet().removeAll(part.subscribed);
    subscribed.addAll(part.subscribed);
    addCalled(part);
    answers.addAll(part.answers);
    outcomes.addAll(part.outcomes);
    result = result.or(part.result);
    yielded = yielded.or(part.yielded);
  }
}

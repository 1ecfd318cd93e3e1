package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.Optional;
import java.util.Set;

/**
 * One operation of an execution.
 *
 * @param id the heap id that marks the paths through it, and the values that come from it
 * @param sources the ids of what flows into its operands
 * @param queries those of {@code sources} that are results of queries
 * @param earlier the ids of the steps that precede it on some path
 * @param fork what moved it to another thread, if that is known
 */
public record TracedStep(
    int id,
    Operation operation,
    Site site,
    Frame frame,
    Set<Integer> sources,
    Set<Integer> queries,
    Set<Integer> earlier,
    Optional<Fork> fork) {

  public boolean is(Operation.Basic kind) {
    return operation == kind;
  }

  public boolean isSend() {
    return operation instanceof Operation.Send;
  }

  /** Returns whether it changes something outside the process. */
  public boolean isWork() {
    return isSend() || is(Operation.Basic.DATABASE_WRITE) || is(Operation.Basic.OTHER_EFFECT);
  }

  /** Returns the topic of a send. */
  public Value topic() {
    return operation instanceof Operation.Send send ? send.topic() : Value.unknown();
  }

  public boolean follows(TracedStep other) {
    return earlier.contains(other.id);
  }

  /** Returns whether it runs on the thread of the entry point. */
  public boolean isSynchronous() {
    return frame.detachments() == 0 && fork.isEmpty();
  }

  /** Returns the call that gave it to an executor. */
  public Optional<Fork> task() {
    return fork.filter(call -> call.kind() != Fork.Kind.CALLBACK);
  }

  /** Returns whether it is in {@code code}, or in a method called from there. */
  public boolean isWithin(Site code) {
    return code.contains(site)
        || frame.path().stream().anyMatch(call -> code.contains(call.site()));
  }

  public Transactions transactions() {
    return Transactions.around(frame);
  }
}

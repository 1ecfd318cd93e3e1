package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.producer.HeldRecords;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Pools;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.TransactionEnd;
import dev.eoslint.analyzer.model.TransactionEnd.Outcome;
import java.util.Optional;
import java.util.Set;

/** What is left open or broken when code ends that nothing in view goes on from. */
public record ExecutionEnds(FactCollector facts) {

  public void executionEnds(State state, Optional<String> exception, int detachments) {
    for (int object : state.objectsWithStatus()) {
      Set<Typestate> statuses = state.statuses(object);
      for (Typestate status : statuses) {
        if (status instanceof InTransaction open && open.detachments() == detachments) {
          boolean left =
              exception.isPresent()
                  ? saysMore(exception.get()) && !isFromOutside(object, state)
                  : open.isLeftIn(statuses);
          if (left && !isHandedOn(open, object, state)) {
            Outcome outcome = exception.isEmpty() ? Outcome.LEFT_OPEN : Outcome.LEFT_BY_EXCEPTION;
            noteLeft(open, outcome, object, state);
          }
          if (open.thrown() && !isFromOutside(object, state) && !isClosedByAnotherThread(object)) {
            noteLeft(open, Outcome.LEFT_BY_THROW, object, state);
          }
        } else if (status instanceof ProducerTypestate.Closed closed && exception.isEmpty()) {
          closed
              .discarded()
              .filter(scope -> !PendingCallbacks.mayCommit(scope, object, state))
              .ifPresent(ExecutionEnds::noteDiscarded);
        } else if (status instanceof FatalError failed
            && exception.filter(ExecutionEnds::isVague).isEmpty()) {
          // A guarded abort hides nothing from a caller that gets the failure anyway.
          if (exception.isEmpty() || !failed.swallowed()) {
            facts.see(ProtocolRecord.stateOf(failed));
          }
          noteKept(failed, object, state);
        }
      }
    }
  }

  /** Who calls the code again goes on with the same producer, unless it stood in a loop. */
  private void noteKept(FatalError failed, int producer, State state) {
    boolean called = failed.fallback().filter(fallback -> !fallback.inLoop()).isPresent();
    if (called && livesOn(producer, state)) {
      ProtocolRecord.noteSwallowedFencing(Set.of(failed), Optional.empty(), facts);
    }
  }

  /** Any call could throw these; they say nothing about the failed call. */
  private static boolean isVague(String exception) {
    return exception.equals(Failure.ANYTHING) || exception.equals(Failure.UNCHECKED);
  }

  /** Code that waits can always be interrupted, which nobody prepares for in each place. */
  private static boolean saysMore(String exception) {
    return !isVague(exception) && !exception.equals("java.lang.InterruptedException");
  }

  private void noteLeft(InTransaction open, Outcome outcome, int producer, State state) {
    if (PendingCallbacks.mayCommit(open.scope(), producer, state)) {
      open.scope().leaveToCallback();
    }
    boolean own = !isFromOutside(producer, state) && !isLent(producer, state);
    boolean kept = isLent(producer, state) || livesOn(producer, state);
    open.scope().endsWith(new TransactionEnd(outcome, Optional.empty(), open.caught(), own, kept));
  }

  private static void noteDiscarded(ScopeFact scope) {
    scope.endsWith(
        new TransactionEnd(Outcome.DISCARDED, Optional.empty(), Optional.empty(), false, false));
  }

  private boolean isClosedByAnotherThread(int producer) {
    return facts.client(producer).filter(ClientFact::closedByAnotherThread).isPresent();
  }

  /** Whether something that lives longer than the execution holds the producer or closes it. */
  private boolean livesOn(int producer, State state) {
    return isFromOutside(producer, state)
        || isClosedByAnotherThread(producer)
        || state.objectIds().stream()
            .flatMap(id -> state.object(id, Instance.class).stream())
            .filter(instance -> instance.creation().isEmpty())
            .flatMap(instance -> instance.fields().values().stream())
            .anyMatch(value -> Sources.reachable(value, state).contains(producer));
  }

  /** What holds a producer that a pool lends may complete the transaction and give it back. */
  private static boolean isHandedOn(InTransaction open, int producer, State state) {
    return open.caught().isEmpty()
        && isLent(producer, state)
        && HeldRecords.isHeld(producer, state);
  }

  private static boolean isLent(int producer, State state) {
    return state.object(producer, LibraryObject.class).filter(Pools::isLent).isPresent();
  }

  /** Who made the producer can also close it when an exception comes out of this code. */
  private static boolean isFromOutside(int producer, State state) {
    return state.object(producer, LibraryObject.class).flatMap(LibraryObject::creation).isEmpty();
  }
}

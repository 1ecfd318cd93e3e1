package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.knowledge.library.TransactionExceptions;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates Kafka producers for the model checker: sends with their futures and callbacks, the
 * calls that begin, commit and abort a transaction, and the faults that each can have.
 *
 * <p>Source: {@code KafkaProducer} and its {@code TransactionManager}.
 */
final class Sends {
  private static final String FENCED = "ProducerFencedException";

  private final Machine machine;
  private @Nullable Transaction open;
  private boolean fenced;

  /** Whether a commit has timed out, after which the producer only accepts another commit. */
  private boolean committing;

  Sends(Machine machine) {
    this.machine = machine;
  }

  Val send(Step.Send send, Step step, int records, LibraryCall call) {
    boolean inHandler = machine.thread.handlers > 0;
    if (send.completion() == Step.Completion.BEFORE_COMMIT && machine.thread.start == null) {
      machine.buffers.add(step, records);
      return call.derived();
    } else if (send.completion() == Step.Completion.MANAGED
        || send.completion() == Step.Completion.BEFORE_COMMIT) {
      machine.done(step, records, inHandler);
      if (call.argument(0) instanceof OutgoingMessage) {
        // Its callbacks replace those by which the framework holds the offset back.
        machine.doubt(step.site(), Run.Doubt.UNKNOWN_CALLBACK);
        tellMessage(Val.NULL, call);
      }
      return call.derived();
    }
    Transaction transaction = transactionOf(send, step);
    mayThrow(send, step, records, transaction);
    boolean fails =
        machine.strikes(new Fault(Fault.Kind.FAILS_LATER, step, records, ConsumerModel.TIMEOUT));
    boolean written =
        !fails
            && transaction == null
            && machine.strikes(
                new Fault(Fault.Kind.THROWS_AFTER_EFFECT, step, records, ConsumerModel.TIMEOUT));
    if (transaction == null) {
      machine.log(RunEvent.Kind.STARTED, step, records, RunEvent.Detail.NONE);
    } else if (!fails) {
      transaction.add(step, records, machine);
    }
    PendingResult promise = new PendingResult();
    if (transaction == null) {
      machine.rounds.noteSend(promise);
    }
    machine.scheduler.addSend(
        promise,
        step.site(),
        records,
        () -> {
          if (!fails && transaction == null) {
            machine.done(step, records, inHandler);
          }
          if (fails || written) {
            machine.log(
                RunEvent.Kind.FAILED,
                step,
                records,
                fails ? RunEvent.Detail.QUIETLY : RunEvent.Detail.AFTER_EFFECT);
            machine.thread.handlers++;
            if (transaction != null) {
              transaction.doomed = true;
            }
          }
          Val outcome = fails || written ? Failure.of(ConsumerModel.TIMEOUT) : Val.NULL;
          complete(promise, outcome, call, transaction != null);
        });
    return switch (send.completion()) {
      case BLOCKING -> Values.await(promise, machine.host);
      case FUTURE -> promise;
      default -> Val.TRUE;
    };
  }

  /**
   * Lets a send throw, and marks its transaction if no serializer can be the cause. A serializer
   * throws any exception, and leaves the transaction usable.
   */
  private void mayThrow(Step.Send send, Step step, int records, @Nullable Transaction transaction) {
    try {
      machine.mayThrow(
          Fault.Kind.THROWS,
          step,
          records,
          transaction == null || send.failsCommit()
              ? List.of(Exceptions.KAFKA)
              : List.of(Exceptions.KAFKA, "SerializationException", Exceptions.UNCHECKED));
    } catch (Thrown thrown) {
      if (transaction != null && send.failsCommit()) {
        transaction.doomed = true;
      }
      throw thrown;
    }
  }

  /** The producer runs the callback first, and only logs what that throws. */
  private void complete(
      PendingResult promise, Val outcome, LibraryCall call, boolean inTransaction) {
    Val result = Data.named("metadata");
    Val callback = call.argument(1);
    if (call.arguments().size() == 2
        && !callback.equals(Val.NULL)
        && (machine.host.isFunction(callback) || call.type().endsWith("Producer"))) {
      // The commit or abort of a transaction decides on its sends, whatever a callback does.
      if (!inTransaction && callback instanceof Data && call.op().callbacks().isEmpty()) {
        machine.doubt(call.op().site(), Run.Doubt.UNKNOWN_CALLBACK);
      }
      try {
        machine.host.apply(callback, List.of(result, outcome), call.op());
      } catch (Thrown logged) {
        machine.spend();
      }
    }
    tellMessage(outcome, call);
    if (outcome instanceof Failure failure) {
      promise.fail(failure);
    } else {
      promise.complete(result);
    }
  }

  private void tellMessage(Val outcome, LibraryCall send) {
    if (send.argument(0) instanceof OutgoingMessage message) {
      try {
        message.tell(outcome, send);
      } catch (Thrown logged) {
        machine.spend();
      }
    }
  }

  private @Nullable Transaction transactionOf(Step.Send send, Step step) {
    if (send.binding() == Step.Binding.PRODUCER) {
      requireOpen(step);
      return open;
    } else if (send.binding() == Step.Binding.NONE) {
      return null;
    }
    SimulatedThread thread = machine.thread;
    Optional<Transaction> joined =
        thread
            .innermost(AroundAdvice.Resource.KAFKA, "")
            .or(() ->
                thread.innermost(AroundAdvice.Resource.DATABASE, "").map(this::synchronizedWith));
    if (joined.isEmpty()) {
      machine.doubt(step.site(), Run.Doubt.OUT_OF_ORDER);
    }
    return joined.orElse(null);
  }

  /** A template's own transaction commits after that of the database. */
  private Transaction synchronizedWith(Transaction database) {
    Transaction own = new Transaction(AroundAdvice.Resource.KAFKA, "", database.begin);
    database.afterCommit.add(() -> machine.routines.proxies().end(own, database.begin));
    machine.thread.transactions.add(own);
    return own;
  }

  private Transaction requireOpen(Step step) {
    if (fenced) {
      throw new Thrown(Failure.of(FENCED));
    } else if (open == null || committing) {
      throw outOfOrder(step);
    } else if (open.doomed && step.action() != Step.Client.ABORT) {
      machine.log(RunEvent.Kind.NOTICED, step.site(), machine.thread.records);
      throw new Thrown(Failure.of(Exceptions.KAFKA));
    }
    return open;
  }

  private Thrown outOfOrder(Step step) {
    if (machine.run.struck.isEmpty()) {
      machine.doubt(step.site(), Run.Doubt.OUT_OF_ORDER);
    }
    return new Thrown(Failure.of("IllegalStateException"));
  }

  void call(Step.Client call, Step step) {
    switch (call) {
      case INIT_TRANSACTIONS -> {
        if (open != null) {
          open.rollBack(step.site(), machine);
        }
        open = null;
        fenced = false;
        committing = false;
      }
      case BEGIN -> {
        if (fenced || committing || open != null) {
          throw fenced ? new Thrown(Failure.of(FENCED)) : outOfOrder(step);
        }
        open = new Transaction(AroundAdvice.Resource.KAFKA, "", step.site());
      }
      case COMMIT_TRANSACTION -> commit(step);
      case ABORT -> {
        requireOpen(step).rollBack(step.site(), machine);
        open = null;
      }
      case CLOSE_TRANSACTIONAL -> {
        machine.scheduler.completeSends();
        if (open != null) {
          open.rollBack(step.site(), machine);
        }
        open = null;
      }
      default -> machine.scheduler.completeSends();
    }
  }

  /** Returns the transaction that takes the offsets of {@code step}. */
  Transaction forOffsets(Step step) {
    Transaction transaction =
        machine
            .thread
            .innermost(AroundAdvice.Resource.KAFKA, "")
            .orElseGet(() -> requireOpen(step));
    machine.mayThrow(
        Fault.Kind.THROWS, step, machine.thread.records, List.of(ConsumerModel.MEMBERSHIP_LOST));
    mayAbortWithNamed(TransactionExceptions.SEND_OFFSETS, transaction, step);
    return transaction;
  }

  private void commit(Step step) {
    if (committing) {
      committing = false;
      return;
    }
    machine.scheduler.completeSends();
    Transaction transaction = requireOpen(step);
    int records = machine.thread.records;
    try {
      machine.mayThrow(Fault.Kind.THROWS, step, records, List.of(Exceptions.KAFKA, FENCED));
    } catch (Thrown thrown) {
      transaction.doomed = true;
      fenced = thrown.failure().is(FENCED);
      throw thrown;
    }
    mayAbortWithNamed(TransactionExceptions.COMMIT, transaction, step);
    transaction.commit(step.site(), machine);
    open = null;
    committing = true;
    machine.mayThrow(Fault.Kind.THROWS_AFTER_EFFECT, step, records, List.of(ConsumerModel.TIMEOUT));
    committing = false;
  }

  /** Lets a call fail with each specific exception that the program has a handler for. */
  private void mayAbortWithNamed(String call, Transaction transaction, Step step) {
    List<String> named =
        TransactionExceptions.mayNeedAbort(call, machine.program.code().handled()).stream()
            .filter(exception -> !exception.equals(ConsumerModel.MEMBERSHIP_LOST))
            .toList();
    try {
      machine.mayThrow(Fault.Kind.THROWS, step, machine.thread.records, named);
    } catch (Thrown thrown) {
      transaction.doomed = true;
      throw thrown;
    }
  }
}

package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates what a framework's proxy or template does around code, as for {@code @Transactional},
 * {@code @Retryable} and {@code @Async}: it opens and ends a transaction, retries, or moves the
 * code to another thread.
 */
record Proxies(Machine machine) {
  Val around(List<AroundAdvice> advice, Val self, List<Val> arguments, Supplier<Val> code) {
    if (advice.isEmpty()) {
      return code.get();
    }
    Supplier<Val> inner = () -> around(advice.subList(1, advice.size()), self, arguments, code);
    AroundAdvice outermost = advice.get(0);
    if (outermost instanceof AroundAdvice.Transaction transaction) {
      return inTransaction(transaction, inner);
    } else if (outermost instanceof AroundAdvice.Retry retry) {
      return new Retries(machine).around(retry, self, arguments, inner);
    } else if (outermost instanceof AroundAdvice.Async) {
      return machine.scheduler.spawn(
          outermost.site(), false, () -> Values.await(inner.get(), machine.host));
    }
    return outermost instanceof AroundAdvice.AfterCommit after
        ? afterCommit(after, inner)
        : beforeCommit(inner);
  }

  private Val beforeCommit(Supplier<Val> code) {
    Optional<Transaction> open = machine.thread.innermost(AroundAdvice.Resource.DATABASE, "");
    if (open.isEmpty()) {
      return code.get();
    }
    open.get().beforeCommit.add(() -> completed(code));
    return Val.NULL;
  }

  /**
   * Defers code until the database commit. Without a transaction, Spring drops a transactional
   * event, whereas a registered callback implies the transaction of a caller that is not seen, and
   * runs at once.
   */
  private Val afterCommit(AroundAdvice.AfterCommit advice, Supplier<Val> code) {
    Optional<Transaction> open = machine.thread.innermost(AroundAdvice.Resource.DATABASE, "");
    if (open.isEmpty()) {
      return advice.logsFailure() ? Val.NULL : code.get();
    }
    open.get().afterCommit.add(() -> runAfterCommit(advice, code));
    return Val.NULL;
  }

  @CanIgnoreReturnValue
  private Val runAfterCommit(AroundAdvice.AfterCommit advice, Supplier<Val> code) {
    return advice.logsFailure() ? logging(advice.site(), code) : code.get();
  }

  @CanIgnoreReturnValue
  private Val logging(Site site, Supplier<Val> code) {
    try {
      return code.get();
    } catch (Thrown thrown) {
      machine.log(RunEvent.Kind.CAUGHT, site, machine.thread.records);
      machine.log(RunEvent.Kind.HANDLED, site, machine.thread.records);
      return Val.NULL;
    }
  }

  /** Source: {@code TransactionAspectSupport} and {@code AbstractPlatformTransactionManager}. */
  private Val inTransaction(AroundAdvice.Transaction advice, Supplier<Val> code) {
    SimulatedThread thread = machine.thread;
    List<Transaction> outside = thread.transactions;
    Optional<Transaction> open = thread.innermost(advice.resource(), advice.manager());
    AroundAdvice.Propagation propagation = advice.propagation();
    if (open.isPresent() && propagation == AroundAdvice.Propagation.NESTED) {
      return nested(advice, open.get(), code);
    } else if (open.isPresent()
        && (propagation == AroundAdvice.Propagation.JOIN
            || propagation == AroundAdvice.Propagation.JOIN_WITHOUT_MARK
            || propagation == AroundAdvice.Propagation.JOIN_IF_OPEN)) {
      return joined(advice, open.get(), code);
    } else if (propagation == AroundAdvice.Propagation.JOIN_IF_OPEN) {
      return code.get();
    }
    Transaction own = new Transaction(advice.resource(), advice.manager(), advice.site());
    thread.transactions = new ArrayList<>(outside);
    thread.transactions.removeIf(
        other -> other.resource == own.resource && other.manager.equals(own.manager));
    if (advice.propagation() != AroundAdvice.Propagation.SUSPEND) {
      thread.transactions.add(own);
    }
    Val result;
    try {
      result = completed(code);
    } catch (Thrown thrown) {
      own.cancelled |= rollsBack(advice, thrown.failure());
      noteCheckedCommit(advice, own, thrown.failure());
      leave(own, outside, advice.site());
      throw thrown;
    }
    Failure returned = result instanceof VavrTry tried ? tried.failure() : null;
    own.cancelled |= returned != null && rollsBack(advice, returned);
    leave(own, outside, advice.site());
    return result;
  }

  private void noteCheckedCommit(
      AroundAdvice.Transaction advice, Transaction own, Failure failure) {
    if (own.resource == AroundAdvice.Resource.DATABASE
        && advice.propagation() != AroundAdvice.Propagation.SUSPEND
        && !own.cancelled
        && !own.doomed
        && !failure.is(Exceptions.UNCHECKED)
        && machine.run.checkedCommit == null) {
      machine.run.checkedCommit =
          new CheckedCommit(
              advice.site(), failure.types().get(0), failure.isAnyOf(advice.noRollbackFor()));
    }
  }

  /** Throws a checked exception if the scenario has that happen, and {@code condition} is open. */
  void mayThrow(Step.Throws checked, Step step, Val condition) {
    int records = machine.thread.records;
    if (Decisions.known(condition) == null
        && machine.thread.handlers == 0
        && machine.strikes(
            new Fault(Fault.Kind.THROWS, step, records, checked.exception().get(0)))) {
      machine.log(RunEvent.Kind.FAILED, step, records, RunEvent.Detail.NONE);
      throw new Thrown(new Failure(checked.exception(), Val.NULL));
    }
  }

  /**
   * Any failure of a callback before the commit rolls back, and a callback may register another.
   */
  private void leave(Transaction own, List<Transaction> outside, Site site) {
    SimulatedThread thread = machine.thread;
    try {
      for (int index = 0;
          index < own.beforeCommit.size() && !own.cancelled && !own.doomed;
          index++) {
        own.beforeCommit.get(index).run();
      }
    } catch (Thrown thrown) {
      thread.transactions = outside;
      own.rollBack(site, machine);
      throw thrown;
    }
    thread.transactions = outside;
    end(own, site);
  }

  @CanIgnoreReturnValue
  private Val completed(Supplier<Val> code) {
    Val result = code.get();
    return result instanceof Publisher ? Values.await(result, machine.host) : result;
  }

  private Val joined(AroundAdvice.Transaction advice, Transaction open, Supplier<Val> code) {
    open.participants++;
    try {
      return completed(code);
    } catch (Thrown thrown) {
      open.doomed |=
          advice.propagation() != AroundAdvice.Propagation.JOIN_WITHOUT_MARK
              && rollsBack(advice, thrown.failure());
      throw thrown;
    } finally {
      open.participants--;
    }
  }

  private Val nested(AroundAdvice.Transaction advice, Transaction open, Supplier<Val> code) {
    Transaction.Savepoint savepoint = open.setSavepoint();
    Val result;
    try {
      result = completed(code);
    } catch (Thrown thrown) {
      open.cancelled |= rollsBack(advice, thrown.failure());
      open.release(savepoint, advice.site(), machine);
      throw thrown;
    }
    boolean unexpected = open.doomed && !open.cancelled;
    open.release(savepoint, advice.site(), machine);
    if (unexpected) {
      throw new Thrown(Failure.of("UnexpectedRollbackException"));
    }
    return result;
  }

  /** Commits {@code transaction}, unless it is marked for rollback. */
  void end(Transaction transaction, Site site) {
    if (transaction.resource == AroundAdvice.Resource.KAFKA && !transaction.cancelled) {
      machine.scheduler.completeSends();
    }
    if (!transaction.doomed && !transaction.cancelled) {
      transaction.commit(site, machine);
      return;
    }
    transaction.rollBack(site, machine);
    if (!transaction.cancelled) {
      machine.log(RunEvent.Kind.NOTICED, site, machine.thread.records);
      throw new Thrown(
          Failure.of(
              transaction.resource == AroundAdvice.Resource.KAFKA
                  ? Exceptions.KAFKA
                  : "UnexpectedRollbackException"));
    }
  }

  /** The rule for the closest type wins. */
  private static boolean rollsBack(AroundAdvice.Transaction advice, Failure failure) {
    for (String type : failure.types()) {
      if (advice.rollbackFor().contains(type) || advice.noRollbackFor().contains(type)) {
        return !advice.noRollbackFor().contains(type);
      }
    }
    return failure.is(Exceptions.UNCHECKED) || failure.is("Error");
  }
}

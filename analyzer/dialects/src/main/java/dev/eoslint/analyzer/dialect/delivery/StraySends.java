package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.Nesting;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.facts.Wording.Mistake;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.DeliveryHazard.StraySend;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds sends of a framework that miss the transaction around them. */
record StraySends(Trace trace, Producers producers) {

  Stream<DeliveryHazard> find() {
    return trace
        .steps(Producers::isManaged)
        .flatMap(send ->
            (send.transactions().kafka().isEmpty() ? outside(send) : inside(send)).stream());
  }

  private Optional<DeliveryHazard> inside(TracedStep send) {
    if (send.frame().handlesException()) {
      // A report of the failure is meant to survive the rollback.
      return Optional.empty();
    }
    List<ScopeFact> open = send.transactions().kafka();
    ScopeFact outer = open.get(0);
    if (open.size() > 1
        && open.get(open.size() - 1).kind() == TransactionScope.Kind.EXECUTE_IN_TRANSACTION) {
      // A template of another factory has no other way to send.
      Optional<Site> factory = outer.producer().map(ClientFact::creation);
      Optional<Site> own = Producers.producerOf(send).map(ClientFact::creation);
      boolean canJoin = factory.isEmpty() || own.isEmpty() || own.equals(factory);
      boolean canRollBack =
          outer.kind() == TransactionScope.Kind.LISTENER_CONTAINER
              || canFailAfter(open.get(open.size() - 1), outer, send);
      return canJoin && canRollBack
          ? Optional.of(stray(send, StraySend.Reason.NESTED_TRANSACTION, outer.begin()))
          : Optional.empty();
    }
    boolean besideTransactionalOutput =
        trace.has(producers::isTransactional)
            || outer.producer().filter(producer -> !producer.identities().isEmpty()).isPresent();
    return producers.isPlain(send) && besideTransactionalOutput
        ? Optional.of(stray(send, StraySend.Reason.PLAIN_PRODUCER, outer.begin()))
        : Optional.empty();
  }

  private Optional<DeliveryHazard> outside(TracedStep send) {
    if (isFallback(send)) {
      return Optional.empty();
    } else if (send.transactions().isNone()) {
      return send.task()
          .filter(task -> producers.needsTransaction(send))
          .map(task -> stray(send, StraySend.Reason.OTHER_THREAD, task.site()));
    }
    return send.transactions()
        .inside(TransactionBoundary.Kind.COMPLETED)
        .filter(completed -> producers.isTransactional(send))
        .map(completed -> stray(send, StraySend.Reason.AFTER_COMPLETION, completed.site()));
  }

  /**
   * Returns whether the method of a send asks if its template is transactional, and then has a
   * transaction to send in. The bare send is for templates without transactions.
   */
  private static boolean isFallback(TracedStep send) {
    return send.frame().method().stream()
        .map(method -> CalledNames.in(method.declaration()))
        .anyMatch(names -> names.containsAll(List.of("isTransactional", "executeInTransaction")));
  }

  private static DeliveryHazard stray(TracedStep send, StraySend.Reason reason, Site boundary) {
    Mistake mistake =
        switch (reason) {
          case NESTED_TRANSACTION ->
              isNestedInHelper(send)
                  ? Mistake.NESTED_TRANSACTION_IN_HELPER
                  : Mistake.NESTED_TRANSACTION;
          case PLAIN_PRODUCER -> Mistake.PLAIN_PRODUCER;
          case OTHER_THREAD, OTHER_FACTORY -> Mistake.OTHER_THREAD;
          case AFTER_COMPLETION -> Mistake.AFTER_COMPLETION;
        };
    return new StraySend(
        send.site(),
        send.topic(),
        reason,
        boundary,
        send.frame().path(),
        Producers.explain(send, mistake));
  }

  private static boolean isNestedInHelper(TracedStep send) {
    List<ScopeFact> open = send.transactions().kafka();
    return open.get(open.size() - 1).path().size() > open.get(0).path().size();
  }

  /**
   * Returns whether the outer transaction can fail once the inner one has committed: in code that
   * follows, or in the commit of its own work. What the inner one holds fails together with it.
   */
  private boolean canFailAfter(ScopeFact inner, ScopeFact outer, TracedStep send) {
    Nesting nesting =
        Nesting.between(outer.begin(), outer.path(), inner.begin(), inner.path(), send.frame());
    return nesting.repeats()
        || nesting.statements().anyMatch(StraySends::continues)
        || trace.has(step ->
            isCommittedWithIt(step)
                && step.transactions().kafka().contains(outer)
                && !step.transactions().kafka().contains(inner)
                && send.follows(step));
  }

  /** A chained manager also commits the database. */
  private static boolean isCommittedWithIt(TracedStep step) {
    return step.isSend()
        || (step.is(Operation.Basic.DATABASE_WRITE) && step.transactions().database().isPresent());
  }

  private static boolean continues(CallStack.Enclosing level) {
    return level.statement() instanceof Statement.Block block
        && block.statements().stream()
            .dropWhile(statement -> !statement.site().contains(level.call()))
            .skip(1)
            .anyMatch(statement ->
                !returnsValue(statement) && !InertCode.is(statement, level.method().owner()));
  }

  private static boolean returnsValue(Statement statement) {
    return statement instanceof Statement.Return exit
        && exit.value().stream()
            .allMatch(
                value -> value instanceof Expression.Name || value instanceof Expression.Literal);
  }
}

package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.exception.CheckedExceptions;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.InboxCall;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxClass.Client;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges a call of an inbox class that a finding would print. It has to cover every write, and gets
 * none of the benefit of the doubt that a user's own call has.
 *
 * @param joined the transaction of the database that would be open at the call
 */
record PlannedCall(Work work, InboxClass type, Optional<Transaction> joined) {
  private static final Set<String> OWN_CONNECTION =
      Set.of("getConnection", "createEntityManager", "openSession");

  /** Returns why the call would change the work, or miss one of these writes. */
  Optional<InboxObstacle> obstacle(List<DatabaseAccess> writes) {
    Obstacles obstacles =
        new Obstacles(work, type.client() == Client.JDBC ? Store.JDBC : Store.JPA, joined);
    Occurrence first = writes.get(0).at();
    if (obstacles.routes()) {
      return Optional.of(
          new InboxObstacle(
              "The application chooses its database at run time.",
              "Open that transaction after the tenant is set, and give each tenant the table."));
    }
    return writes.stream()
        .flatMap(write -> apart(write.at()).stream())
        .findFirst()
        .or(() -> joined.flatMap(transaction -> commitDespiteException(transaction, first)))
        .or(obstacles::first);
  }

  /** Returns the method in which a write leaves the transaction of the call. */
  private Optional<InboxObstacle> apart(Occurrence write) {
    List<Transaction> own =
        work.transactionsAt(write).stream().filter(Transaction::isSeparate).toList();
    return write.frame().entered().stream()
        .filter(method ->
            own.stream().anyMatch(layer -> method.declaration().site().contains(layer.span()))
                || (!method.declaration().isGenerated()
                    && method
                        .find(Expression.Call.class)
                        .anyMatch(call -> OWN_CONNECTION.contains(call.name()))))
        .findFirst()
        .map(method ->
            new InboxObstacle(
                "A write commits on its own.",
                "The writes of %s() commit on their own, so they need an id of their own there."
                    .formatted(method.displayName())));
  }

  /** Returns the transaction if it is meant to keep its writes after some exception. */
  private Optional<InboxObstacle> commitDespiteException(
      Transaction transaction, Occurrence write) {
    boolean keeps =
        !transaction.advice().noRollbackFor().isEmpty()
            || LaterThrow.after(write, transaction.span()::contains)
                .anyMatch(later -> !later.rollsBack(transaction));
    return Optional.of(Obstacles.keptWriteAt(transaction.advice().site())).filter(any -> keeps);
  }

  /**
   * Returns the transaction that the call would join. Spring commits on a checked exception, which
   * would keep half of the writes without the id, so the transaction has to roll back on those.
   */
  InboxCall.Joined describe(Transaction transaction, Occurrence write) {
    Optional<MethodSymbol> method = transaction.method(write);
    List<String> committing =
        method.stream()
            .flatMap(declaring -> CheckedExceptions.declaredBy(declaring).stream())
            .filter(exception -> !LaterThrow.rollsBack(exception, transaction))
            .map(exception -> Words.afterLastDot(exception.name()) + ".class")
            .toList();
    String classes = String.join(", ", committing);
    return new InboxCall.Joined(
        method.map(MethodSymbol::displayName),
        method
            .filter(any -> !committing.isEmpty())
            .map(declaring ->
                (isOfJta(transaction, declaring) ? "rollbackOn = " : "rollbackFor = ")
                    + (committing.size() == 1 ? classes : "{" + classes + "}")));
  }

  private static boolean isOfJta(Transaction transaction, MethodSymbol method) {
    List<Annotation> declared =
        method
            .annotationsWithOwner()
            .filter(annotation -> annotation.site().equals(transaction.advice().site()))
            .toList();
    return method
        .owner()
        .annotationTypes(declared)
        .anyMatch(name -> name.startsWith("jakarta.") || name.startsWith("javax."));
  }
}

package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Propagation;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Attempt;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds why a call of an inbox class may change what its work does, whether the call is there
 * already or only planned.
 *
 * @param manager what the transaction manager of the inbox is built on
 * @param joined the transaction of the database that is open at the call
 */
record Obstacles(Work work, Store manager, Optional<Transaction> joined) {

  Optional<InboxObstacle> first() {
    return otherManager()
        .or(() ->
            joined.isEmpty()
                ? new OwnTransaction(work).obstacle(manager)
                : keptWrite(joined.get())
                    .or(() ->
                        new WorkCalls(work).threadContext().filter(any -> routes()).findFirst()));
  }

  /** Returns whether the application chooses its database or schema at run time. */
  boolean routes() {
    return work.project()
        .mentions(
            "AbstractRoutingDataSource",
            "CurrentTenantIdentifierResolver",
            "MultiTenantConnectionProvider");
  }

  /**
   * Returns a transaction whose manager is of the other kind. JPA's refuses to begin inside that of
   * JDBC, and JDBC's commits the connection of JPA's.
   */
  private Optional<InboxObstacle> otherManager() {
    return work.accesses().stream()
        .map(DatabaseAccess::at)
        .flatMap(access ->
            Stream.concat(joined.stream(), work.transactionsAt(access).stream())
                .filter(layer -> hasOtherManager(layer, access)))
        .map(layer -> layer.advice().site())
        .findFirst()
        .map(site ->
            new InboxObstacle(
                "The transaction at %s may have a manager that cannot share it with the inbox: one of them is JPA's, and one JDBC's."
                    .formatted(site.briefly()),
                "Use the same transaction manager for the id and the writes."));
  }

  private boolean hasOtherManager(Transaction layer, Occurrence access) {
    return layer.advice().resource() == AroundAdvice.Resource.DATABASE
        && work.inbox().filter(type -> type.contains(layer.span())).isEmpty()
        && work.code().advisers().stream()
            .flatMap(adviser -> adviser.managersOf(layer.method(access)).stream())
            .anyMatch(store -> store != manager && store != Store.NONE);
  }

  /**
   * Returns an exception that leaves the work after a write, and after which the transaction
   * commits. The inbox then either undoes the write, or keeps it without the id.
   */
  private Optional<InboxObstacle> keptWrite(Transaction transaction) {
    return work.writes()
        .map(DatabaseAccess::at)
        .flatMap(write ->
            LaterThrow.after(write, work.mayHold())
                .filter(later -> !later.rollsBack(transaction) || isCaughtIn(transaction, write)))
        .findFirst()
        .map(later -> keptWriteAt(later.site()));
  }

  static InboxObstacle keptWriteAt(Site site) {
    return new InboxObstacle(
        "The transaction commits despite the exception at %s, but without the id of the writes before it."
            .formatted(site.briefly()),
        "Store a rejection as the outcome, and throw it afterward, since that transaction commits despite it.");
  }

  /**
   * Returns whether code between the call of the inbox and the commit goes on after an exception.
   */
  private boolean isCaughtIn(Transaction transaction, Occurrence write) {
    return work.inbox().isPresent()
        && new Surroundings(work.code(), write)
            .outward().stream()
                .takeWhile(layer -> !layer.span().equals(transaction.span()))
                .flatMap(layer ->
                    layer instanceof Attempt attempt && work.isAround().test(attempt.span())
                        ? attempt.statement().handlers().stream()
                        : Stream.empty())
                .anyMatch(handler -> !Syntax.alwaysThrows(handler.body()));
  }

  /** Returns the transaction that commits a write: the innermost new one, or else the outermost. */
  static Optional<Transaction> effective(Stream<Transaction> innermostFirst) {
    return innermostFirst
        .filter(layer -> layer.advice().propagation() != Propagation.JOIN_IF_OPEN)
        .reduce((inner, outer) -> inner.isSeparate() ? inner : outer)
        .filter(layer -> layer.advice().propagation() != Propagation.SUSPEND);
  }
}

package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Attempt;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Layer;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds what keeps an inbox from opening a transaction around some work. That moves each commit to
 * the end of the work, so the work must be of a kind that cannot tell.
 *
 * <p>Source: {@code verification/store-proofs} runs these kinds before and after their repair.
 */
record OwnTransaction(Work work) {

  /**
   * Returns the first obstacle.
   *
   * @param manager what the transaction manager of the inbox is built on
   */
  Optional<InboxObstacle> obstacle(Store manager) {
    return Stream.<Supplier<Stream<InboxObstacle>>>of(
            this::locks,
            this::declaredTransactions,
            () -> new WorkCalls(work).obstacles(),
            this::handlers,
            this::rejections,
            () -> manager == Store.JPA ? new ManagedEntities(work).obstacles() : Stream.empty())
        .flatMap(Supplier::get)
        .findFirst();
  }

  private Stream<InboxObstacle> locks() {
    return work.writes()
        .map(DatabaseAccess::at)
        .flatMap(write ->
            Stream.concat(
                work.methodsAt(write)
                    .filter(method -> method.declaration().modifiers().contains("synchronized"))
                    .map(method -> method.declaration().nameSite()),
                CallStack.around(write.site(), write.frame()).stream()
                    .map(CallStack.Enclosing::statement)
                    .filter(each -> each instanceof Statement.Synchronized)
                    .map(Statement::site)
                    .filter(work::has)))
        .map(WorkCalls::lockAt);
  }

  /** Returns the transactions of the work that would lose a setting by joining another. */
  private Stream<InboxObstacle> declaredTransactions() {
    return work.accesses().stream()
        .flatMap(access ->
            work.transactionsAt(access.at()).stream().filter(layer -> !isPlain(layer, access.at())))
        .map(layer ->
            new InboxObstacle(
                "The transaction at %s loses its settings when it joins that of the inbox."
                    .formatted(layer.advice().site().briefly()),
                "Store the id inside the transaction at %s."
                    .formatted(layer.advice().site().briefly())));
  }

  /** Returns whether a transaction has default settings, or stays apart from the inbox's. */
  private boolean isPlain(Transaction layer, Occurrence access) {
    Optional<MethodSymbol> method = layer.method(access);
    return switch (layer.advice().propagation()) {
      case NEW, SUSPEND -> !work.writesBefore(access) || isApart(access);
      case NESTED -> false;
      case JOIN, JOIN_IF_OPEN, JOIN_WITHOUT_MARK ->
          layer.advice().noRollbackFor().isEmpty()
              && method
                  .map(it -> work.code().advisers().stream().noneMatch(a -> a.tunesTransaction(it)))
                  .orElseGet(() -> hasPlainTemplates(access));
    };
  }

  /** Returns whether the writes before an access commit on their own too. */
  private boolean isApart(Occurrence access) {
    return work.writes()
        .map(DatabaseAccess::at)
        .filter(write -> write.precedes(access))
        .allMatch(write -> work.transactionsAt(write).stream().anyMatch(Transaction::isSeparate));
  }

  /** Returns whether neither the classes around an access nor a configuration tune a template. */
  private boolean hasPlainTemplates(Occurrence access) {
    List<TypeSymbol> users =
        access.frame().entered().stream()
            .map(MethodSymbol::owner)
            .filter(type -> work.inbox().filter(type.declaration().site()::equals).isEmpty())
            .toList();
    return Stream.of("setIsolationLevel", "setIsolationLevelName", "setTimeout")
        .flatMap(work.project()::typesMentioning)
        .filter(type -> type.fileText().contains("TransactionTemplate"))
        .noneMatch(type ->
            users.contains(type)
                || type.declaredMethods(method -> method.hasAnnotation("Bean"))
                    .findAny()
                    .isPresent());
  }

  /**
   * Returns the handlers after which the transaction could not go on, or which a flush would miss.
   */
  private Stream<InboxObstacle> handlers() {
    return work.accesses().stream()
        .flatMap(this::handlersAround)
        .map(handler ->
            new InboxObstacle(
                "In the transaction of the inbox, the failure that is caught at %s can undo all writes."
                    .formatted(handler.site().briefly()),
                "Keep the catch (%s) out of that transaction; later writes need their own."
                    .formatted(handler.site().briefly())));
  }

  private Stream<Statement.Catch> handlersAround(DatabaseAccess access) {
    List<Statement.Catch> found = new ArrayList<>();
    boolean marksRollback = false;
    for (Layer layer : new Surroundings(work.code(), access.at()).outward()) {
      if (layer instanceof Transaction inner && work.has(inner.span())) {
        if (inner.isSeparate()) {
          return Stream.empty();
        }
        found.clear();
        marksRollback = true;
      } else if (layer instanceof Attempt attempt && work.has(attempt.statement().body().site())) {
        for (Statement.Catch handler : attempt.statement().handlers()) {
          List<String> caught =
              handler.types().stream()
                  .map(it -> attempt.method().owner().resolve(it).name())
                  .toList();
          boolean goesOn = !Syntax.alwaysThrows(handler.body());
          if ((goesOn && marksRollback)
              || (access.writes() && caught.stream().anyMatch(WorkCalls::isOfDatabase))
              || (access.writes()
                  && goesOn
                  && caught.stream().anyMatch(LibraryName.CATCH_ALL_TYPE::matches))) {
            found.add(handler);
          }
        }
      }
    }
    return found.stream();
  }

  /** Returns the exceptions that would undo a write which has committed before them. */
  private Stream<InboxObstacle> rejections() {
    return work.committedWrites()
        .flatMap(write -> {
          List<Transaction> inner = work.transactionsAt(write.at());
          return LaterThrow.after(write.at(), work.mayHold())
              .filter(later ->
                  inner.stream()
                      .noneMatch(layer ->
                          layer.isSeparate() || (later.isIn(layer) && later.rollsBack(layer))));
        })
        .map(later ->
            new InboxObstacle(
                "In the transaction of the inbox, the exception at %s undoes a write that has committed before it."
                    .formatted(later.site().briefly()),
                "Return a rejection as the outcome, so that the writes before it still commit."));
  }
}

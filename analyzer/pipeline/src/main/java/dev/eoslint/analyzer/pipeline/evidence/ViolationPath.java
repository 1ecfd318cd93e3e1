package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.checker.program.AroundAdvice.Propagation;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.engine.exception.Failures;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.facts.Rejection.Aftermath;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Layer;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the violation of a unique key outward, through handlers and database transactions, to see
 * whether it fails the record.
 *
 * <p>Source: {@code AbstractPlatformTransactionManager}, and the runs of {@code
 * verification/store-proofs}.
 */
final class ViolationPath {

  private final FlowCode code;
  private final Event insert;

  /** Tells which handlers catch the exception under way; empty once one has ended it. */
  private Optional<Predicate<String>> thrown;

  private Optional<Statement.Catch> endedBy = Optional.empty();
  private Aftermath aftermath;
  private Optional<IdempotencyEvidence> futileHandler = Optional.empty();

  ViolationPath(FlowCode code, Event insert, Rejection rejection) {
    this.code = code;
    this.insert = insert;

    this.aftermath = rejection.aftermath();
    this.thrown = Optional.of(rejection.caughtAs()::contains);
    List<Layer> layers = new Surroundings(code, Occurrence.of(insert)).outward();
    for (int index = 0; index < layers.size(); index++) {
      Layer layer = layers.get(index);
      boolean inTransaction = holdTransaction(layers.subList(index + 1, layers.size()));
      if (layer instanceof Surroundings.Transaction transaction) {
        leave(transaction.advice(), inTransaction);
      } else if (layer instanceof Surroundings.Attempt attempt) {
        thrown.ifPresent(catches -> meet(attempt, catches, inTransaction));
      } else if (inTransaction && aftermath == Aftermath.REFUSES_STATEMENTS) {
        endedBy.filter(handler -> !leaves(layer.span(), handler)).ifPresent(this::refuse);
      }
    }
  }

  boolean failsRecord() {
    return thrown.isPresent();
  }

  /** Returns the handler that seems to end the failure, with why it does not. */
  Optional<IdempotencyEvidence> futileHandler() {
    return futileHandler;
  }

  private static boolean holdTransaction(List<Layer> outer) {
    return outer.stream()
        .flatMap(layer ->
            layer instanceof Surroundings.Transaction open
                ? Stream.of(open.advice().propagation())
                : Stream.empty())
        .filter(propagation -> propagation != Propagation.JOIN_IF_OPEN)
        .limit(1)
        .anyMatch(propagation -> propagation != Propagation.SUSPEND);
  }

  private void meet(Surroundings.Attempt layer, Predicate<String> catches, boolean inTransaction) {
    Statement.Try attempt = layer.statement();

    for (Statement.Catch handler : attempt.handlers()) {
      List<String> names =
          handler.types().stream()
              .map(layer.method().owner()::resolve)
              .map(type -> Exceptions.nameOf(type.name()))
              .toList();
      if (names.stream().noneMatch(catches)) {
        names.stream()
            .filter(ViolationPath::standsForDuplicate)
            .findFirst()
            .ifPresent(name -> blame(handler, "this client throws no %s for it".formatted(name)));
        continue;
      }
      if (Syntax.alwaysThrows(handler.body())) {
        thrown = Optional.of(thrownBy(handler, layer.method(), catches));
        if (futileHandler.isEmpty()) {
          blame(handler, "the handler throws again");
        }
      } else {
        thrown = Optional.empty();
        endedBy = Optional.of(handler);
        if (rollsBack(handler)) {
          aftermath = Aftermath.NONE;
        } else if (inTransaction
            && aftermath == Aftermath.REFUSES_STATEMENTS
            && code.has(next -> isNextStatement(next, attempt, handler))) {
          refuse(handler);
        }
      }
      return;
    }
  }

  private static boolean standsForDuplicate(String exception) {
    return Failures.isOfDuplicate(exception) || Rejection.PLAIN.caughtAs().contains(exception);
  }

  /**
   * Returns which handlers catch what a handler throws. The class of a new exception is not
   * resolved, so any handler may catch it.
   */
  private static Predicate<String> thrownBy(
      Statement.Catch handler, MethodSymbol in, Predicate<String> caught) {
    return TreeWalk.find(Statement.Throw.class, handler.body())
            .allMatch(each ->
                in.part(each.exception())
                    .local()
                    .filter(local -> local.declaration().site().equals(handler.site()))
                    .isPresent())
        ? caught
        : any -> true;
  }

  /** Spring does not complain of a rollback that the code has asked for. */
  private static boolean rollsBack(Statement.Catch handler) {
    return TreeWalk.find(Expression.Call.class, handler.body())
        .anyMatch(
            call -> call.name().equals("setRollbackOnly") || call.name().startsWith("rollback"));
  }

  private void leave(AroundAdvice.Transaction transaction, boolean inAnother) {
    Propagation propagation = transaction.propagation();
    if (propagation == Propagation.JOIN_WITHOUT_MARK && inAnother) {
      return;
    }
    boolean joins = propagation == Propagation.JOIN || propagation == Propagation.JOIN_IF_OPEN;
    if (joins && inAnother) {
      if (thrown.isPresent() && transaction.noRollbackFor().isEmpty()) {
        aftermath = Aftermath.ROLLBACK_ONLY;
      }
      return;
    }
    boolean commits = propagation != Propagation.SUSPEND && propagation != Propagation.JOIN_IF_OPEN;
    if (commits && aftermath == Aftermath.ROLLBACK_ONLY) {
      endedBy.ifPresent(handler ->
          failAfter(
              handler,
              "UnexpectedRollbackException",
              "the handler is inside the database transaction, which can no longer commit"));
    }
    aftermath = Aftermath.NONE;
  }

  private void refuse(Statement.Catch handler) {
    failAfter(
        handler,
        "UncategorizedDataAccessException",
        "after the handler, PostgreSQL refuses the next statement of the transaction");
  }

  private void failAfter(Statement.Catch handler, String exception, String reason) {
    thrown = Optional.of(Exceptions.lineage(exception)::contains);
    endedBy = Optional.empty();
    blame(handler, reason);
  }

  private void blame(Statement.Catch handler, String reason) {
    futileHandler =
        Optional.of(
            new IdempotencyEvidence(
                handler.site(), reason, false, IdempotencyEvidence.Kind.FUTILE_HANDLER));
  }

  private boolean isNextStatement(Event next, Statement.Try attempt, Statement.Catch handler) {
    return next.order() > insert.order()
        && Accesses.effectOf(next)
            .filter(effect -> effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE)
            .isPresent()
        && UnitOfWork.around(next.frame()).equals(UnitOfWork.around(insert.frame()))
        && (next.isWithin(handler.site())
            || (!next.isWithin(attempt.site()) && alwaysFollows(next)));
  }

  /** Any branch or jump in between may be the one that a duplicate takes. */
  private boolean alwaysFollows(Event next) {
    Set<Site> earlier =
        CallStack.before(insert.site(), insert.frame())
            .map(Statement::site)
            .collect(Collectors.toSet());
    return !next.frame().handlesException()
        && insert.frame().conditions().containsAll(next.frame().conditions())
        && insert.frame().loops().containsAll(next.frame().loops())
        && CallStack.before(next.site(), next.frame())
            .filter(statement -> !earlier.contains(statement.site()))
            .flatMap(statement -> TreeWalk.find(Statement.class, statement))
            .noneMatch(each -> endsLoop(each) || each instanceof Statement.Continue);
  }

  private static boolean leaves(Site loop, Statement.Catch handler) {
    return loop.contains(handler.site())
        && TreeWalk.find(Statement.class, handler.body()).anyMatch(ViolationPath::endsLoop);
  }

  private static boolean endsLoop(Statement statement) {
    return statement instanceof Statement.Return || statement instanceof Statement.Break;
  }
}

package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.checker.program.Step.Change;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.FixContext.SqlDialect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.InboxObstacle;
import dev.eoslint.analyzer.model.TransactionManagers.Store;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Surroundings;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Leaves the calls of an inbox class open that may change what their work does. */
public record InboxDoubts(FlowCode code, StoreSetup stores) {

  public void addTo(FlowFact flow) {
    List<InboxUse> uses = InboxUse.allOf(code);
    if (uses.isEmpty()) {
      return;
    }
    List<DatabaseAccess> accesses = DatabaseAccess.allOf(code);
    for (InboxUse use : uses) {
      obstacleTo(use, accesses)
          .map(obstacle ->
              Grounds.open(
                  Grounds.GapKind.UNPROVEN_INBOX,
                  Grounds.Doubt.LOSS_AND_DUPLICATE,
                  use.call().site(),
                  obstacle.reason(),
                  obstacle.step()))
          .ifPresent(flow::note);
    }
  }

  private Optional<InboxObstacle> obstacleTo(InboxUse use, List<DatabaseAccess> accesses) {
    Work work = Work.of(use, code, accesses);
    if (work.accesses().isEmpty()) {
      return Optional.empty();
    }
    List<DatabaseAccess> own = use.own(accesses).toList();
    Optional<Transaction> joined =
        Obstacles.effective(
            new Surroundings(code, own.get(0).at())
                .outward().stream()
                    .flatMap(
                        layer -> layer instanceof Transaction it ? Stream.of(it) : Stream.empty())
                    .filter(layer -> work.isAround().test(layer.span())));
    return new Obstacles(work, managerOf(use), joined).first().or(() -> earlySnapshot(own, work));
  }

  /** Returns the kind of manager that the class builds, or else the one that it is given. */
  private Store managerOf(InboxUse use) {
    List<String> built =
        use.type()
            .find(Expression.Creation.class)
            .map(creation -> creation.type().simpleName())
            .filter(name -> name.endsWith("TransactionManager"))
            .toList();
    boolean jpa =
        built.isEmpty()
            ? code.advisers().stream()
                .anyMatch(adviser -> adviser.managersOf(Optional.empty()).contains(Store.JPA))
            : built.contains("JpaTransactionManager");
    return jpa ? Store.JPA : Store.JDBC;
  }

  /**
   * Returns a query that follows a row lock, if the class reads before the work. On MySQL, that
   * first read fixes the snapshot, so the query misses what the last holder of the lock has
   * written.
   */
  private Optional<InboxObstacle> earlySnapshot(List<DatabaseAccess> own, Work work) {
    if (stores.dialect() != SqlDialect.MYSQL
        || own.stream().allMatch(each -> each.writes() || each.at().frame().handlesException())) {
      return Optional.empty();
    }
    return work.accesses().stream()
        .filter(query -> !query.writes() && !locksRows(query))
        .filter(query ->
            work.accesses().stream()
                .anyMatch(lock ->
                    lock.at().precedes(query.at())
                        && !lock.store().equals(query.store())
                        && locksRows(lock)))
        .findFirst()
        .map(query ->
            new InboxObstacle(
                "The inbox reads before the work takes its row lock, so on MySQL the query at %s sees older data."
                    .formatted(query.at().site().briefly()),
                "Make that query a locking one, or take the current class as the changelog describes."));
  }

  /** Returns whether an access updates rows by a statement, or is a query that locks them. */
  private boolean locksRows(DatabaseAccess access) {
    Occurrence at = access.at();
    if (access.writes()) {
      return code.trace().meanings().writeAt(at.place()).stream()
          .anyMatch(it ->
              !it.bySetter() && (it.change() == Change.UPDATE || it.change() == Change.AMOUNT));
    }
    return Syntax.expressionsAround(at.site(), at.frame()).stream()
        .filter(call -> call.site().equals(at.site()))
        .flatMap(call -> Syntax.partsOf(call).stream())
        .map(part -> Syntax.typed(part, at.frame()))
        .flatMap(InboxDoubts::withDeclaration)
        .flatMap(part -> Syntax.partsOf(part).stream())
        .flatMap(part ->
            part instanceof Expression.Literal text
                ? Stream.of(text.text())
                : part.methodName().or(part::lastName).stream())
        .anyMatch(LibraryName.ROW_LOCK::matches);
  }

  /**
   * Returns an expression, the value of the variable that it names, and its callee's annotations.
   */
  private static Stream<Expression> withDeclaration(TypedExpression part) {
    return Stream.of(
            Stream.of(part.expression()),
            part
                .variable()
                .flatMap(VariableSymbol::initializer)
                .map(TypedExpression::expression)
                .stream(),
            part.callees().stream()
                .flatMap(callee -> callee.declaration().annotations().stream())
                .flatMap(annotation -> annotation.members().values().stream()))
        .flatMap(each -> each);
  }
}

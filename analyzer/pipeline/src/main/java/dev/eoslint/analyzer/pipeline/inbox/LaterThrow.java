package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.engine.exception.CheckedExceptions;
import dev.eoslint.analyzer.engine.exception.CheckedExceptions.Checked;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Surroundings.Transaction;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A {@code throw} that can follow a write without any failure, as a rejection does.
 *
 * @param statement the statement after the write that holds it, or calls the method that does
 * @param checked the exception, if it is a checked one
 */
record LaterThrow(Site site, Site statement, Optional<Checked> checked) {
  /** How deep the methods that a statement calls are searched. */
  private static final int DEPTH = 3;

  /** Returns those in the statements that follow a write, as far as {@code within} accepts them. */
  static Stream<LaterThrow> after(Occurrence write, Predicate<Site> within) {
    return CallStack.around(write.site(), write.frame()).stream()
        .flatMap(level ->
            level
                .laterStatements()
                .filter(later -> within.test(later.site()) && !testsResult(later, level))
                .flatMap(later -> in(later, later.site(), level.method(), DEPTH)));
  }

  /**
   * Returns whether a statement tests what the write has returned, such as that it changed no row.
   */
  private static boolean testsResult(Statement later, CallStack.Enclosing write) {
    return later instanceof Statement.If test
        && Syntax.partsOf(test.condition()).stream()
            .flatMap(part -> write.method().part(part).local().stream())
            .filter(local -> !local.type().name().contains("."))
            .flatMap(local -> local.declaration().initialiser().stream())
            .anyMatch(value -> value.site().equals(write.call()));
  }

  /** Leaves out handlers, which only pass a failure on. */
  private static Stream<LaterThrow> in(Statement code, Site outer, MethodSymbol method, int depth) {
    List<Site> handlers =
        TreeWalk.find(Statement.Try.class, code)
            .flatMap(attempt -> attempt.handlers().stream())
            .map(handler -> handler.body().site())
            .toList();
    Predicate<Site> runs = site -> handlers.stream().noneMatch(handler -> handler.contains(site));
    return Stream.concat(
        TreeWalk.find(Statement.Throw.class, code)
            .filter(each -> runs.test(each.site()))
            .map(each ->
                new LaterThrow(each.site(), outer, CheckedExceptions.of(each.exception(), method))),
        TreeWalk.find(Expression.Call.class, code)
            .filter(call -> depth > 0 && runs.test(call.site()))
            .flatMap(call -> method.part(call).callees().stream())
            .distinct()
            .flatMap(callee ->
                callee.declaration().body().stream()
                    .flatMap(body -> in(body, outer, callee, depth - 1))));
  }

  boolean isIn(Transaction transaction) {
    return transaction.span().contains(statement);
  }

  /** Returns whether it undoes the writes of a transaction that it leaves. */
  boolean rollsBack(Transaction transaction) {
    return transaction.advice().noRollbackFor().isEmpty()
        && checked.map(exception -> rollsBack(exception, transaction)).orElse(true);
  }

  static boolean rollsBack(Checked exception, Transaction transaction) {
    return !Collections.disjoint(exception.lineage(), transaction.advice().rollbackFor());
  }
}

package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the statements that enclose or precede a call site, in its own method and in each caller on
 * the interpreter's call stack. It also recognizes calls on {@code this} and {@code super}.
 */
public final class CallStack {
  private CallStack() {}

  /**
   * A statement that encloses one of the calls.
   *
   * @param call the call inside it
   */
  public record Enclosing(Statement statement, Site call, MethodSymbol method) {

    /** Returns whether the call is in the {@code finally} block of this statement. */
    public boolean isInFinally() {
      return statement instanceof Statement.Try attempt
          && attempt.finallyBlock().filter(block -> block.site().contains(call)).isPresent();
    }

    /** Returns the statements before the call, if this is a block. */
    public Stream<Statement> earlierStatements() {
      return statement instanceof Statement.Block block
          ? block.statements().stream().takeWhile(each -> !each.site().contains(call))
          : Stream.empty();
    }

    /** Returns the statements after the call, if this is a block. */
    public Stream<Statement> laterStatements() {
      return statement instanceof Statement.Block block
          ? block.statements().stream().dropWhile(each -> !each.site().contains(call)).skip(1)
          : Stream.empty();
    }

    /** Returns the handlers of this statement after which the code can go on if the call fails. */
    public Stream<Statement.Catch> recoveringHandlers() {
      return statement instanceof Statement.Try attempt && attempt.body().site().contains(call)
          ? attempt.handlers().stream().filter(handler -> !Syntax.alwaysThrows(handler.body()))
          : Stream.empty();
    }
  }

  /** Returns the statements that are being executed at {@code site}, innermost first. */
  public static List<Enclosing> around(Site site, Frame frame) {
    List<Enclosing> found = new ArrayList<>();
    frame.path().forEach(call -> collect(call.site(), frame, found));
    collect(site, frame, found);
    Collections.reverse(found);
    return found;
  }

  /**
   * Returns the statements that precede {@code site} in its blocks, and in those of its callers.
   */
  public static Stream<Statement> before(Site site, Frame frame) {
    return around(site, frame).stream().flatMap(Enclosing::earlierStatements);
  }

  private static void collect(Site call, Frame frame, List<Enclosing> found) {
    for (MethodSymbol method : Syntax.methodAround(call, frame).stream().toList()) {
      method.declaration().body().stream()
          .flatMap(body -> TreeWalk.findNear(call, Statement.class, body))
          .filter(statement -> statement.site().contains(call))
          .forEach(statement -> found.add(new Enclosing(statement, call, method)));
    }
  }

  /** Returns whether the method of {@code frame} was called on {@code this} or {@code super}. */
  public static boolean isSelfInvocation(Frame frame) {
    if (frame.path().isEmpty()) {
      return false;
    }
    Site call = frame.path().get(frame.path().size() - 1).site();
    return Syntax.methodAround(call, frame).stream()
        .flatMap(method -> method.find(Expression.class))
        .anyMatch(each -> each.site().equals(call) && isOnSelf(each));
  }

  public static boolean isOnSelf(Expression expression) {
    if (expression instanceof Expression.Call call) {
      return call.scope().map(CallStack::isSelf).orElse(true);
    }
    return expression instanceof Expression.MethodReference reference && isSelf(reference.scope());
  }

  private static boolean isSelf(Expression receiver) {
    return receiver instanceof Expression.This || receiver instanceof Expression.Super;
  }
}

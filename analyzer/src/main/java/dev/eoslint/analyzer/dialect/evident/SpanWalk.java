package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the statements of one method or function, and collects those after each begin. */
final class SpanWalk {
  private final MethodSymbol method;
  private final ProducerSyntax syntax;
  private final Predicate<Expression.Call> opens;
  private final Predicate<Expression.Call> closes;
  private final Map<Start, List<Statement>> found = new LinkedHashMap<>();

  private record Start(Span.Kind kind, Expression.Call call, Site opener) {
    Start onSomeWays() {
      return kind == Span.Kind.AFTER_BEGIN
          ? new Start(Span.Kind.AFTER_POSSIBLE_BEGIN, call, opener)
          : this;
    }
  }

  /** Takes the calls that leave a transaction open and those that end one, helpers included. */
  SpanWalk(
      MethodSymbol method, Predicate<Expression.Call> opens, Predicate<Expression.Call> closes) {
    this.method = method;
    this.syntax = new ProducerSyntax(method.owner());
    this.opens = opens;
    this.closes = closes;
  }

  /** Takes the send that shows a transaction to be open from the start, if one does. */
  Stream<Span> through(Statement body, Optional<Expression.Call> send) {
    walk(body, send.map(call -> new Start(Span.Kind.BESIDE_SEND, call, body.site())));
    return found.entrySet().stream()
        .map(
            each ->
                new Span(
                    each.getKey().kind(),
                    each.getKey().call(),
                    each.getKey().opener(),
                    each.getValue(),
                    method));
  }

  /** Returns what is open after {@code code}. */
  private Optional<Start> walk(Statement code, Optional<Start> open) {
    if (code instanceof Statement.Block block) {
      return walkAll(block.statements(), open);
    } else if (code instanceof Statement.Try attempt) {
      // After a failure, the transaction is lost whatever the handler does.
      attempt.handlers().forEach(handler -> walk(handler.body(), Optional.empty()));
      Optional<Start> after = walk(attempt.body(), walkAll(attempt.resources(), open));
      return attempt.finallyBlock().map(last -> walk(last, after)).orElse(after);
    } else if (TreeWalk.find(Expression.Call.class, code).noneMatch(opens.or(closes))) {
      open.ifPresent(start -> statementsAfter(start).add(code));
      return open;
    } else if (code instanceof Statement.If decision) {
      return ofBranches(decision, open);
    } else if (code instanceof Statement.Loop loop) {
      return walk(loop.body(), open).flatMap(any -> open);
    } else if (code instanceof Statement.Synchronized guarded) {
      return walk(guarded.body(), open);
    } else if (code instanceof Statement.Labeled labeled) {
      return walk(labeled.body(), open);
    } else if (code instanceof Statement.ExpressionStatement alone
        && alone.expression() instanceof Expression.Switch choice) {
      choice.cases().forEach(each -> walkAll(each.body(), open));
      return Optional.empty();
    }
    Optional<Start> begun =
        ProducerSyntax.callsIn(code)
            .filter(opens)
            .findFirst()
            .map(
                call ->
                    new Start(
                        syntax.begins(call)
                            ? Span.Kind.AFTER_BEGIN
                            : Span.Kind.AFTER_POSSIBLE_BEGIN,
                        call,
                        code.site()));
    begun.ifPresent(start -> found.putIfAbsent(start, new ArrayList<>()));
    return begun;
  }

  private Optional<Start> walkAll(List<Statement> statements, Optional<Start> before) {
    Optional<Start> open = before;
    for (Statement statement : statements) {
      open = walk(statement, open);
    }
    return open;
  }

  private Optional<Start> ofBranches(Statement.If decision, Optional<Start> open) {
    // In "if (charge()) commit(); else abort();", nothing follows the end.
    if (TreeWalk.find(Expression.Call.class, decision)
        .allMatch(call -> decision.condition().site().contains(call.site()) != closes.test(call))) {
      open.ifPresent(start -> statementsAfter(start).add(decision));
    }
    Optional<Start> one = walk(decision.whenTrue(), open);
    Optional<Start> other = decision.whenFalse().map(branch -> walk(branch, open)).orElse(open);
    if (leaves(decision.whenTrue())) {
      return other;
    } else if (one.equals(other) || decision.whenFalse().filter(SpanWalk::leaves).isPresent()) {
      return one;
    }
    return one.or(() -> other)
        .filter(any -> open.isEmpty() || (one.isPresent() && other.isPresent()))
        .map(Start::onSomeWays);
  }

  private static boolean leaves(Statement branch) {
    if (branch instanceof Statement.Block block) {
      return block.statements().stream().anyMatch(SpanWalk::leaves);
    }
    return branch instanceof Statement.Return
        || branch instanceof Statement.Throw
        || branch instanceof Statement.Break
        || branch instanceof Statement.Continue;
  }

  private List<Statement> statementsAfter(Start start) {
    return found.computeIfAbsent(start, first -> new ArrayList<>());
  }
}

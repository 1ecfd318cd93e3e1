package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.dialect.delivery.InertCode;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.BufferingSend;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds code that takes the result of a send that only buffers its record ({@link BufferingSend})
 * for the confirmation of the broker, as in {@code if (streamBridge.send(...)) markSent()}.
 */
public final class TrustedResults {
  private final MethodSymbol method;
  private final Site call;
  private final List<Statement> statements = new ArrayList<>();
  private final List<Expression> expressions = new ArrayList<>();
  private final Set<VariableSymbol> holders = new HashSet<>();

  /**
   * Code that reads the result.
   *
   * @param decides whether more than a log line depends on it
   */
  private record Use(Site site, boolean decides) {}

  private TrustedResults(MethodSymbol method, Site call) {
    this.method = method;
    this.call = call;
    method.declaration().body().ifPresent(new TreeWalk(statements::add, expressions::add)::visit);
    method.locals().stream()
        .filter(local -> local.declaration().initialiser().filter(this::isResult).isPresent())
        .forEach(holders::add);
    method
        .find(Expression.Assignment.class)
        .filter(assignment -> isResult(assignment.value()))
        .forEach(assignment -> method.part(assignment.target()).variable().ifPresent(holders::add));
  }

  /** Returns the hazard of a send whose result is used. */
  public static Optional<DeliveryHazard> of(BufferingSend send) {
    return useOf(send.site(), send.frame())
        .map(use ->
            new DeliveryHazard.BufferedSend(
                send.site(),
                send.topic(),
                use.decides() ? Optional.of(use.site()) : Optional.empty(),
                send.frame().path(),
                send.explanation()));
  }

  /**
   * Returns the first use of the result of {@code send}, also by callers that it is returned to.
   */
  private static Optional<Use> useOf(Site send, Frame frame) {
    List<Site> calls = new ArrayList<>(frame.path().stream().map(CallStep::site).toList());
    calls.add(send);
    Collections.reverse(calls);
    Optional<Use> answer = Optional.empty();
    for (Site call : calls) {
      Optional<TrustedResults> level =
          Syntax.methodAround(call, frame).map(method -> new TrustedResults(method, call));
      Optional<Use> decision = level.flatMap(TrustedResults::decision);
      Optional<Site> returned = level.flatMap(TrustedResults::returned);
      if (decision.isPresent() || returned.isEmpty()) {
        return decision;
      }
      answer =
          returned.filter(exit -> level.get().answersRequests()).map(exit -> new Use(exit, true));
    }
    return answer;
  }

  private boolean answersRequests() {
    return Handlers.threads(method).isPresent();
  }

  private Optional<Use> decision() {
    return Stream.concat(
            statements.stream().map(this::branch), expressions.stream().map(this::passedOn))
        .flatMap(Optional::stream)
        .max(Comparator.comparing(Use::decides));
  }

  private Optional<Use> branch(Statement statement) {
    if (statement instanceof Statement.If choice && isResult(choice.condition())) {
      return Optional.of(new Use(choice.condition().site(), !onlyLogs(choice)));
    }
    return statement instanceof Statement.Loop retry
        ? retry.condition().filter(this::isResult).map(condition -> new Use(condition.site(), true))
        : Optional.empty();
  }

  /** The result may select a value, or become part of a response, a row or an assertion. */
  private Optional<Use> passedOn(Expression expression) {
    List<Expression> operands = List.of();
    if (expression instanceof Expression.Conditional choice) {
      operands = List.of(choice.condition());
    } else if (expression instanceof Expression.Call other) {
      operands = other.arguments();
    } else if (expression instanceof Expression.Creation creation) {
      operands = creation.arguments();
    }
    return operands.stream().anyMatch(this::isResult) && !isLogged(expression)
        ? Optional.of(new Use(expression.site(), true))
        : Optional.empty();
  }

  /** An early return skips what follows, so it decides something. */
  private boolean onlyLogs(Statement.If choice) {
    return InertCode.is(choice, method.owner())
        && statements.stream()
            .noneMatch(
                inner -> inner instanceof Statement.Return && choice.site().contains(inner.site()));
  }

  private boolean isLogged(Expression expression) {
    return statements.stream()
        .filter(each ->
            each instanceof Statement.ExpressionStatement
                || each instanceof Statement.LocalVariables)
        .anyMatch(
            each -> each.site().contains(expression.site()) && InertCode.is(each, method.owner()));
  }

  private Optional<Site> returned() {
    return statements.stream()
        .filter(each ->
            each instanceof Statement.Return exit
                && exit.value().filter(this::isResult).isPresent())
        .map(Statement::site)
        .findFirst();
  }

  private boolean isResult(Expression expression) {
    if (expression instanceof Expression.Unary negation) {
      return isResult(negation.operand());
    } else if (expression instanceof Expression.Binary both) {
      return isResult(both.left()) || isResult(both.right());
    }
    return expression.site().equals(call)
        || method.part(expression).variable().filter(holders::contains).isPresent();
  }
}

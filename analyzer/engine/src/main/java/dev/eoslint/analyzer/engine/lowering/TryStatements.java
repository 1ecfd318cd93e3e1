package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Translates {@code try} statements into the model checker's intermediate representation. Each
 * resource becomes a nested {@code try} with an explicit {@code close()}.
 */
record TryStatements(Session session) {
  private static final String CLOSE = "close";

  Op lower(Statement.Try attempt, Scope scope) {
    Op body = from(0, attempt, scope.nested());
    if (attempt.handlers().isEmpty() && attempt.finallyBlock().isEmpty()) {
      return body;
    }
    boolean aroundLoop = session.summaries.of(body).holdsPollLoop;
    return new Op.Try(
        body,
        attempt.handlers().stream().map(each -> handler(each, aroundLoop, scope.nested())).toList(),
        attempt
            .finallyBlock()
            .map(last -> session.statements.lower(last, scope))
            .orElse(Op.NOTHING));
  }

  private Op.Catch handler(Statement.Catch handler, boolean aroundLoop, Scope scope) {
    List<JavaType> types = handler.types().stream().map(scope.type()::resolve).toList();
    scope.locals().put(handler.variable(), types.stream().findFirst());
    return new Op.Catch(
        handler.site(),
        types.stream().map(type -> Exceptions.nameOf(type.name())).toList(),
        handler.variable(),
        session.statements.lower(handler.body(), scope),
        aroundLoop);
  }

  /** Lowers the body inside of the resources from {@code index} on. */
  private Op from(int index, Statement.Try attempt, Scope scope) {
    if (index == attempt.resources().size()) {
      return session.statements.lower(attempt.body(), scope);
    }
    Statement resource = attempt.resources().get(index);
    List<Op> parts = new ArrayList<>();
    List<Expression> closed = new ArrayList<>();
    if (resource instanceof Statement.LocalVariables locals) {
      parts.add(session.statements.lower(resource, scope));
      locals.variables().forEach(each -> closed.add(new Expression.Name(each.site(), each.name())));
    } else if (resource instanceof Statement.ExpressionStatement named) {
      closed.add(named.expression());
    }
    Op cleanup =
        OpTrees.block(
            closed.stream().map(each -> close(each, attempt.body().site(), scope)).toList());
    parts.add(new Op.Try(from(index + 1, attempt, scope), List.of(), cleanup));
    return OpTrees.block(parts);
  }

  private Op close(Expression resource, Site site, Scope scope) {
    Op receiver = session.expressions.lower(resource, scope);
    Optional<Visit> visit = session.recording.visit(resource.site(), CLOSE, scope.path());
    List<Routine> targets = visit.map(session.calls::targets).orElseGet(List::of);
    if (!targets.isEmpty()) {
      return new Op.Invoke(site, receiver, List.of(), targets);
    }
    String type = Calls.typeOf(visit, session.names.declaredType(resource, scope));
    Step step = session.marks.closeOf(site, Calls.pathOf(visit, scope), type).orElse(null);
    return new Op.Call(site, type, CLOSE, receiver, List.of(), step, List.of(), false, List.of());
  }
}

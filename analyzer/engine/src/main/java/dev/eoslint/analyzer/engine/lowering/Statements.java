package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.checker.program.Branch;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;

/**
 * Translates Java statements (blocks, declarations, {@code if}, loops and jumps) into {@link Op}
 * nodes, the model checker's intermediate representation.
 */
record Statements(Session session) {

  Op lowerAll(List<Statement> statements, Scope scope) {
    List<Op> parts = new ArrayList<>();
    statements.forEach(statement -> parts.addAll(withFailures(statement, scope)));
    parts.removeIf(Op.NOTHING::equals);
    for (int index = 0; index < parts.size(); index++) {
      if (parts.get(index) instanceof Op.If choice) {
        parts.set(
            index, session.branches.followedBy(choice, parts.subList(index + 1, parts.size())));
      }
    }
    return OpTrees.block(parts);
  }

  Op lower(Statement statement, Scope scope) {
    List<Op> parts = withFailures(statement, scope);
    return parts.size() == 1 ? parts.get(0) : OpTrees.block(parts);
  }

  private List<Op> withFailures(Statement statement, Scope scope) {
    return session.checked.around(statement, plain(statement, scope), scope);
  }

  private Op plain(Statement statement, Scope scope) {
    session.spend();
    if (statement instanceof Statement.Block block) {
      return lowerAll(block.statements(), scope.nested());
    } else if (statement instanceof Statement.LocalVariables locals) {
      return declare(locals, scope);
    } else if (statement instanceof Statement.ExpressionStatement only) {
      return session.expressions.forEffect(only.expression(), scope);
    } else if (statement instanceof Statement.If decision) {
      return session.branches.choice(
          decision.condition().site(),
          session.branches.condition(decision.condition(), scope),
          lower(decision.whenTrue(), scope),
          decision.whenFalse().map(arm -> lower(arm, scope)).orElse(Op.NOTHING),
          scope);
    } else if (statement instanceof Statement.Loop loop) {
      return loop(loop, Session.nameAt("continue", loop.site()), scope);
    } else if (statement instanceof Statement.Try attempt) {
      return session.tries.lower(attempt, scope);
    } else if (statement instanceof Statement.Labeled labeled) {
      return labeled(
          "break " + labeled.label(),
          labeled.body() instanceof Statement.Loop loop
              ? loop(loop, "continue " + labeled.label(), scope)
              : lower(labeled.body(), scope));
    } else if (statement instanceof Statement.Synchronized guarded) {
      return guarded.lock() instanceof Expression.Call lock
          ? OpTrees.block(List.of(value(lock, scope), lower(guarded.body(), scope)))
          : lower(guarded.body(), scope);
    } else if (statement instanceof Statement.ConstructorCall call) {
      return session.constructors.chained(call, scope);
    }
    return jump(statement, scope);
  }

  private Op jump(Statement statement, Scope scope) {
    Site site = statement.site();
    if (statement instanceof Statement.Return result) {
      Op value = result.value().map(each -> value(each, scope)).orElse(Op.NOTHING);
      return new Op.Exit(site, Op.RETURN, value);
    } else if (statement instanceof Statement.Throw thrown) {
      return new Op.Throw(site, value(thrown.exception(), scope));
    } else if (statement instanceof Statement.Yield result) {
      return new Op.Exit(site, scope.jumps().yields(), value(result.value(), scope));
    } else if (statement instanceof Statement.Break leave) {
      String label = leave.label().map(name -> "break " + name).orElse(scope.jumps().breaks());
      return new Op.Exit(site, label, Op.NOTHING);
    } else if (statement instanceof Statement.Continue next) {
      String label = next.label().map(name -> "continue " + name).orElse(scope.jumps().continues());
      return new Op.Exit(site, label, Op.NOTHING);
    }
    return Op.NOTHING;
  }

  private Op value(Expression expression, Scope scope) {
    return session.expressions.lower(expression, scope);
  }

  private Op declare(Statement.LocalVariables locals, Scope scope) {
    List<Op> parts = new ArrayList<>();
    for (Variable variable : locals.variables()) {
      scope.declare(variable);
      Op target = new Op.Local(variable.name());
      variable
          .initialiser()
          .ifPresent(first ->
              parts.add(
                  new Op.Assign(
                      variable.site(),
                      target,
                      Expressions.converted(value(first, scope), variable.type()),
                      false)));
    }
    return OpTrees.block(parts);
  }

  private Op loop(Statement.Loop loop, String continues, Scope around) {
    if (session.marks.isOtherPipeline(loop.site())) {
      return Op.NOTHING;
    }
    String breaks = Session.nameAt("break", loop.site());
    Scope scope = around.with(new Scope.Jumps(breaks, continues, around.jumps().yields()));
    if (loop.element().isPresent() && loop.iterable().isPresent()) {
      Op elements = value(loop.iterable().get(), scope);
      Scope round = scope.repeated(scope.path());
      round.declare(loop.element().get());
      Op body = labeled(continues, lower(loop.body(), round));
      return labeled(breaks, new Op.Each(loop.site(), loop.element().get().name(), elements, body));
    }
    Op start = lowerAll(loop.initialisers(), scope);
    Op condition =
        loop.condition()
            .map(written -> session.branches.condition(written, scope))
            .orElseGet(() -> new Op.Constant(true));
    Op body = labeled(continues, lower(loop.body(), scope));
    Op update =
        OpTrees.block(
            loop.updates().stream()
                .map(each -> session.expressions.forEffect(each, scope))
                .toList());
    Branch branch = session.branches.loop(loop, condition, body, update, scope);
    boolean testsFirst = loop.kind() != Statement.LoopKind.DO;
    boolean gathers = branch.polls() && session.summaries.isInsidePollLoop(loop.site(), body);
    Op rounds = labeled(breaks, new Op.Loop(branch, condition, body, update, testsFirst, gathers));
    return loop.initialisers().isEmpty() ? rounds : new Op.Block(List.of(start, rounds));
  }

  /** A label that nothing jumps to is left out. */
  Op labeled(String label, Op body) {
    return session.summaries.of(body).jumps.contains(label) ? new Op.Labeled(label, body) : body;
  }
}

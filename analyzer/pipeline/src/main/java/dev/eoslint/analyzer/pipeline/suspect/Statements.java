package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.suspect.Summary.Act;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of the suspect pass that walks Java statements in order, and adds what they do to the
 * {@link Summary} of the code being walked. It notices an offset commit that a send or write
 * follows on the same path.
 */
final class Statements {

  private final SuspectPass pass;
  private final CatchBlocks handlers;

  Statements(SuspectPass pass) {
    this.pass = pass;
    this.handlers = new CatchBlocks(pass);
  }

  /** Walks the loop at {@code loop} within {@code body}, with the variables declared before it. */
  void walkLoop(Statement body, Optional<Site> loop, Scope scope) {
    List<Statement> all = TreeWalk.find(Statement.class, body).toList();
    Statement start =
        all.stream()
            .filter(each -> each instanceof Statement.Loop && loop.equals(Optional.of(each.site())))
            .findFirst()
            .orElse(body);
    for (Statement earlier : all.subList(0, all.indexOf(start))) {
      if (earlier instanceof Statement.LocalVariables locals) {
        for (Variable variable : locals.variables()) {
          // One without a value of its own is filled in each round.
          boolean lasts =
              variable.initialiser().filter(it -> !(it instanceof Expression.Literal)).isPresent();
          scope.declare(variable, lasts ? Operand.of(Operand.Trait.LASTING) : Operand.UNKNOWN);
        }
      }
    }
    handlers.inPollLoop(start);
    walk(start, scope);
  }

  void walk(Statement statement, Scope scope) {
    Expressions expressions = pass.expressions;
    if (statement instanceof Statement.Block block) {
      walkAll(block.statements(), scope);
    } else if (statement instanceof Statement.ExpressionStatement only) {
      expressions.drop(only.expression(), scope);
    } else if (statement instanceof Statement.LocalVariables locals) {
      for (Variable variable : locals.variables()) {
        Operand value = valueOf(variable.initialiser(), scope);
        Optional<Site> future =
            variable
                .initialiser()
                .map(Expression::site)
                .filter(call ->
                    Set.of("ListenableFuture", "ApiFuture").contains(variable.type().simpleName())
                        && value.chain().stream().allMatch(work -> work.site().equals(call)));
        scope.declare(
            variable, future.map(call -> pass.calls.futures.asFuture(value, call)).orElse(value));
      }
    } else if (statement instanceof Statement.If choice) {
      branch(choice, scope);
    } else if (statement instanceof Statement.Loop loop) {
      loop(loop, scope);
    } else if (statement instanceof Statement.Try attempt) {
      handlers.walk(attempt, scope);
    } else if (statement instanceof Statement.Return exit) {
      scope.summary().result = scope.summary().result.or(valueOf(exit.value(), scope));
    } else if (statement instanceof Statement.Throw thrown) {
      Operand exception = expressions.evaluate(thrown.exception(), scope);
      scope.summary().acts.add(Act.THROWS);
      if (thrown.exception() instanceof Expression.Creation) {
        scope.summary().thrown = exception.type();
      }
    } else if (statement instanceof Statement.Yield result) {
      scope.summary().yielded = expressions.drop(result.value(), scope);
    } else if (statement instanceof Statement.Labeled labeled) {
      walk(labeled.body(), scope);
    } else if (statement instanceof Statement.Synchronized guarded) {
      walk(guarded.body(), scope);
    }
  }

  private Operand valueOf(Optional<Expression> code, Scope scope) {
    return code.map(each -> pass.expressions.evaluate(each, scope)).orElse(Operand.UNKNOWN);
  }

  /** Walks statements in order. Work that follows a commit on the same path makes it suspect. */
  void walkAll(List<Statement> statements, Scope scope) {
    List<SuspectCandidate> commits = new ArrayList<>();
    for (Statement statement : statements) {
      Scope part = scope.apart();
      walk(statement, part);
      Summary done = part.summary();
      if (done.does(Act.POLLS)) {
        commits.clear();
      } else if (!done.work.isEmpty() && scope.summary().work.isEmpty()) {
        for (SuspectCandidate commit : commits) {
          pass.add(commit.reopened()).endangers(done.work.values());
        }
      }
      if (done.does(Act.EMPTIES)
          && done.work.isEmpty()
          && statement instanceof Statement.ExpressionStatement
          && !scope.summary().escapes.isEmpty()) {
        // A failure of the earlier work skips this statement, so it loses no record.
        scope.summary().escapes.clear();
        scope.summary().acts.add(Act.RETAINS);
      }
      if (done.does(Act.WAITS)) {
        scope.summary().tasks.forEach(task -> task.exempt(Exemption.AWAITED));
      } else if (!done.commits.isEmpty()) {
        // A wait after the commit comes too late for the tasks before it.
        scope.summary().tasks.clear();
      }
      commits.addAll(done.commits);
      scope.summary().addPart(done);
      if (done.does(Act.WRITES_BULK)) {
        pass.buffers.writtenOut(scope.summary().tasks);
      }
      if (done.does(Act.RECORDS)) {
        scope.summary().outcomes.forEach(SuspectCandidate::noteRecorded);
      }
    }
    if (scope.summary().work.isEmpty()) {
      scope.summary().commits.addAll(commits);
    }
  }

  /** Walks code that only some paths run, so that no later work is known to follow its commits. */
  void perhaps(List<Statement> statements, Scope scope) {
    Scope branch = scope.apart();
    walkAll(statements, branch);
    scope.summary().addPart(branch.summary());
  }

  private void branch(Statement.If choice, Scope scope) {
    boolean handlesItems = pass.bulks.enter(choice);
    pass.expressions.evaluate(choice.condition(), scope);
    Scope branches = scope.apart();
    perhaps(List.of(choice.whenTrue()), branches);
    perhaps(choice.whenFalse().stream().toList(), branches);
    pass.bulks.leave(choice, handlesItems, branches.summary());
    scope.summary().addPart(branches.summary());
  }

  private void loop(Statement.Loop loop, Scope scope) {
    loop.initialisers().forEach(each -> walk(each, scope));
    loop.condition().ifPresent(condition -> pass.expressions.evaluate(condition, scope));
    Operand elements = valueOf(loop.iterable(), scope);
    loop.element().ifPresent(element -> scope.declare(element, Expressions.elementOf(elements)));
    handlers.within(loop, () -> perhaps(List.of(loop.body()), scope));
    if (loop.element().filter(it -> scope.local(it.name()).is(Operand.Trait.OUTCOME)).isPresent()) {
      loop.iterable().ifPresent(scope::mark);
    }
    loop.updates().forEach(update -> pass.expressions.drop(update, scope));
  }
}

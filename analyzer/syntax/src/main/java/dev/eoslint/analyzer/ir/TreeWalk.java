package dev.eoslint.analyzer.ir;

import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Visits every statement and expression of a piece of code, in the order of the source. */
public final class TreeWalk {

  private final Consumer<Statement> statementVisitor;
  private final Consumer<Expression> visitor;
  private Predicate<Statement> enters = statement -> true;

  /** Creates a walk that shows each expression to {@code visitor} before its parts. */
  public TreeWalk(Consumer<Expression> visitor) {
    this(statement -> {}, visitor);
  }

  /** Creates a walk that shows each statement and each expression before its parts. */
  public TreeWalk(Consumer<Statement> statementVisitor, Consumer<Expression> visitor) {
    this.statementVisitor = statementVisitor;
    this.visitor = visitor;
  }

  /**
   * Returns the statements, expressions or local variables of one form in {@code code}, itself
   * included.
   */
  public static <T> Stream<T> find(Class<T> form, Statement code) {
    return find(form, walk -> walk.visit(code));
  }

  /** Returns those in the body of {@code method}. */
  public static <T> Stream<T> find(Class<T> form, Method method) {
    return method.body().stream().flatMap(body -> find(form, body));
  }

  /** Returns those in all code of {@code type}. */
  public static <T> Stream<T> find(Class<T> form, TypeDeclaration type) {
    return find(form, walk -> walk.visit(type));
  }

  private static <T> Stream<T> find(Class<T> form, Consumer<TreeWalk> start) {
    List<T> found = new ArrayList<>();
    Consumer<Object> keep =
        code -> {
          if (form.isInstance(code)) {
            found.add(form.cast(code));
          }
        };
    Consumer<Statement> withLocals =
        statement -> {
          keep.accept(statement);
          if (statement instanceof Statement.LocalVariables locals) {
            locals.variables().forEach(keep);
          }
        };
    start.accept(new TreeWalk(withLocals, keep::accept));
    return found.stream();
  }

  /**
   * As {@link #find}, but skips the statements of blocks that do not hold {@code site}. It enters
   * each {@code if} with an {@code else}, since one that stands for the case of a pattern switch
   * has the later cases outside its own range.
   */
  public static <T> Stream<T> findNear(Site site, Class<T> form, Statement code) {
    return find(
        form,
        walk -> {
          walk.enters = part -> part.site().contains(site) || hasElse(part);
          walk.visit(code);
        });
  }

  private static boolean hasElse(Statement code) {
    return code instanceof Statement.If decision && decision.whenFalse().isPresent();
  }

  /** Visits all code of {@code type}, member types included. */
  public void visit(TypeDeclaration type) {
    type.fields().forEach(field -> field.initialiser().ifPresent(this::visit));
    type.enumConstants().forEach(constant -> visitAll(constant.arguments()));
    type.initialisers().forEach(initialiser -> visit(initialiser.body()));
    type.methods().forEach(method -> method.body().ifPresent(this::visit));
    type.memberTypes().forEach(this::visit);
  }

  /** Visits {@code statement}. */
  public void visit(Statement statement) {
    statementVisitor.accept(statement);
    if (statement instanceof Statement.Block block) {
      for (Statement part : block.statements()) {
        if (enters.test(part)) {
          visit(part);
        }
      }
    } else if (statement instanceof Statement.ExpressionStatement expression) {
      visit(expression.expression());
    } else if (statement instanceof Statement.LocalVariables locals) {
      locals.variables().forEach(variable -> variable.initialiser().ifPresent(this::visit));
    } else if (statement instanceof Statement.If decision) {
      visit(decision.condition());
      visit(decision.whenTrue());
      decision.whenFalse().ifPresent(this::visit);
    } else if (statement instanceof Statement.Loop loop) {
      visit(loop);
    } else if (statement instanceof Statement.Try attempt) {
      attempt.resources().forEach(this::visit);
      visit(attempt.body());
      attempt.handlers().forEach(handler -> visit(handler.body()));
      attempt.finallyBlock().ifPresent(this::visit);
    } else {
      visitRest(statement);
    }
  }

  private void visit(Statement.Loop loop) {
    loop.initialisers().forEach(this::visit);
    loop.condition().ifPresent(this::visit);
    loop.iterable().ifPresent(this::visit);
    visit(loop.body());
    visitAll(loop.updates());
  }

  private void visitRest(Statement statement) {
    if (statement instanceof Statement.Labeled labeled) {
      visit(labeled.body());
    } else if (statement instanceof Statement.Synchronized guarded) {
      visit(guarded.lock());
      visit(guarded.body());
    } else if (statement instanceof Statement.LocalType local) {
      visit(local.declaration());
    } else {
      visitAll(TreeParts.of(statement));
    }
  }

  /** Visits {@code expression} and its parts. */
  public void visit(Expression expression) {
    visitor.accept(expression);
    if (expression instanceof Expression.Creation creation) {
      creation.outer().ifPresent(this::visit);
      visitAll(creation.arguments());
      creation.body().ifPresent(this::visit);
    } else if (expression instanceof Expression.Call call) {
      if (call.scope().isPresent()) {
        visit(call.scope().get());
      }
      visitAll(call.arguments());
    } else if (expression instanceof Expression.Lambda lambda) {
      visit(lambda.body());
    } else if (expression instanceof Expression.Switch choice) {
      visit(choice.selector());
      choice.cases().forEach(each -> each.body().forEach(this::visit));
    } else {
      visitAll(TreeParts.of(expression));
    }
  }

  private void visitAll(List<Expression> expressions) {
    for (Expression expression : expressions) {
      visit(expression);
    }
  }
}

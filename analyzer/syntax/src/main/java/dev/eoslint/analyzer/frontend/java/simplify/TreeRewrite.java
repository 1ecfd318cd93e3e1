package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Copies code from its leaves up, and lets two functions replace each node. Classes that the code
 * declares stay as they are.
 */
record TreeRewrite(UnaryOperator<Statement> statements, UnaryOperator<Expression> expressions) {

  Statement.Block block(Statement.Block block) {
    Statement copy = statement(block);
    return copy instanceof Statement.Block same
        ? same
        : new Statement.Block(block.site(), List.of(copy));
  }

  private Statement statement(Statement code) {
    return statements.apply(withParts(code));
  }

  private List<Statement> allStatements(List<Statement> code) {
    return code.stream().map(this::statement).toList();
  }

  private Statement withParts(Statement code) {
    if (code instanceof Statement.Block it) {
      return new Statement.Block(it.site(), allStatements(it.statements()));
    } else if (code instanceof Statement.ExpressionStatement it) {
      return new Statement.ExpressionStatement(it.site(), expression(it.expression()));
    } else if (code instanceof Statement.LocalVariables it) {
      return new Statement.LocalVariables(
          it.site(), it.variables().stream().map(this::variable).toList());
    } else if (code instanceof Statement.If it) {
      return new Statement.If(
          it.site(),
          expression(it.condition()),
          statement(it.whenTrue()),
          it.whenFalse().map(this::statement));
    } else if (code instanceof Statement.Loop it) {
      return loop(it);
    } else if (code instanceof Statement.Try it) {
      return attempt(it);
    } else if (code instanceof Statement.Return it) {
      return new Statement.Return(it.site(), it.value().map(this::expression));
    } else if (code instanceof Statement.Throw it) {
      return new Statement.Throw(it.site(), expression(it.exception()));
    } else if (code instanceof Statement.Yield it) {
      return new Statement.Yield(it.site(), expression(it.value()));
    } else if (code instanceof Statement.Labeled it) {
      return new Statement.Labeled(it.site(), it.label(), statement(it.body()));
    } else if (code instanceof Statement.Synchronized it) {
      return new Statement.Synchronized(it.site(), expression(it.lock()), block(it.body()));
    }
    return code instanceof Statement.ConstructorCall it
        ? new Statement.ConstructorCall(it.site(), it.toSuper(), all(it.arguments()))
        : code;
  }

  private Statement loop(Statement.Loop loop) {
    return new Statement.Loop(
        loop.site(),
        loop.kind(),
        allStatements(loop.initialisers()),
        loop.condition().map(this::expression),
        all(loop.updates()),
        loop.element(),
        loop.iterable().map(this::expression),
        statement(loop.body()));
  }

  private Statement attempt(Statement.Try attempt) {
    return new Statement.Try(
        attempt.site(),
        allStatements(attempt.resources()),
        block(attempt.body()),
        attempt.handlers().stream()
            .map(it -> new Statement.Catch(it.site(), it.types(), it.variable(), block(it.body())))
            .toList(),
        attempt.finallyBlock().map(this::block));
  }

  private Variable variable(Variable local) {
    return new Variable(
        local.site(),
        local.name(),
        local.type(),
        local.initialiser().map(this::expression),
        local.modifiers(),
        local.annotations());
  }

  private Expression expression(Expression code) {
    return expressions.apply(withParts(code));
  }

  private List<Expression> all(List<Expression> code) {
    return code.stream().map(this::expression).toList();
  }

  private Expression withParts(Expression code) {
    if (code instanceof Expression.Call it) {
      return new Expression.Call(
          it.site(), it.scope().map(this::expression), it.name(), all(it.arguments()));
    } else if (code instanceof Expression.Select it) {
      return new Expression.Select(it.site(), expression(it.scope()), it.name());
    } else if (code instanceof Expression.Creation it) {
      return new Expression.Creation(
          it.site(), it.type(), all(it.arguments()), it.body(), it.outer().map(this::expression));
    } else if (code instanceof Expression.Lambda it) {
      return new Expression.Lambda(it.site(), it.parameters(), bodyOf(it));
    } else if (code instanceof Expression.MethodReference it) {
      return new Expression.MethodReference(it.site(), expression(it.scope()), it.name());
    } else if (code instanceof Expression.Switch it) {
      return new Expression.Switch(
          it.site(), expression(it.selector()), it.cases().stream().map(this::arm).toList());
    } else if (code instanceof Expression.ArrayCreation it) {
      return new Expression.ArrayCreation(it.site(), all(it.elements()), all(it.dimensions()));
    } else if (code instanceof Expression.ArrayAccess it) {
      return new Expression.ArrayAccess(it.site(), expression(it.array()), expression(it.index()));
    }
    return withOperands(code);
  }

  /** The expression of {@code () -> x} is its result, and must not become a statement. */
  private Statement bodyOf(Expression.Lambda lambda) {
    return lambda.body() instanceof Statement.ExpressionStatement
        ? withParts(lambda.body())
        : statement(lambda.body());
  }

  private Expression.Case arm(Expression.Case arm) {
    return new Expression.Case(
        arm.site(), arm.labels(), arm.isDefault(), arm.arrow(), allStatements(arm.body()));
  }

  private Expression withOperands(Expression code) {
    if (code instanceof Expression.Assignment it) {
      return new Expression.Assignment(
          it.site(), expression(it.target()), it.operator(), expression(it.value()));
    } else if (code instanceof Expression.Binary it) {
      return new Expression.Binary(
          it.site(), it.operator(), expression(it.left()), expression(it.right()));
    } else if (code instanceof Expression.Unary it) {
      return new Expression.Unary(it.site(), it.operator(), expression(it.operand()));
    } else if (code instanceof Expression.Conditional it) {
      return new Expression.Conditional(
          it.site(),
          expression(it.condition()),
          expression(it.whenTrue()),
          expression(it.whenFalse()));
    } else if (code instanceof Expression.Cast it) {
      return new Expression.Cast(it.site(), it.type(), expression(it.operand()));
    }
    return code instanceof Expression.InstanceOf it
        ? new Expression.InstanceOf(it.site(), expression(it.operand()), it.type(), it.binding())
        : code;
  }
}

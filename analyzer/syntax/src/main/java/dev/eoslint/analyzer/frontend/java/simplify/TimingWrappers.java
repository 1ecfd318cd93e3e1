package dev.eoslint.analyzer.frontend.java.simplify;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.library.SystemClock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces {@code timed("save", () -> save(order))} with {@code save(order)}, if {@code timed} is a
 * method of the class that runs the function once, and otherwise only reads the clock and logs.
 */
record TimingWrappers(TypeDeclaration type) {

  Statement.Block removedFrom(Statement.Block body) {
    return TreeWalk.find(Expression.Call.class, body).anyMatch(call -> wrappedBy(call).isPresent())
        ? new TreeRewrite(this::withoutWrapper, this::withoutWrapper).block(body)
        : body;
  }

  /** A {@code return} in the function would end the method around it. */
  private Statement withoutWrapper(Statement code) {
    return code instanceof Statement.ExpressionStatement only
        ? wrappedBy(only.expression())
            .filter(body -> TreeWalk.find(Statement.Return.class, body).findAny().isEmpty())
            .orElse(code)
        : code;
  }

  private Expression withoutWrapper(Expression code) {
    return wrappedBy(code).orElse(null) instanceof Statement.ExpressionStatement result
        ? result.expression()
        : code;
  }

  private Optional<Statement> wrappedBy(Expression code) {
    if (!(code instanceof Expression.Call call) || call.scope().isPresent()) {
      return Optional.empty();
    }
    List<Expression> work = call.arguments().stream().filter(it -> !onlyReads(it)).toList();
    if (work.size() != 1
        || !(work.get(0) instanceof Expression.Lambda function)
        || !function.parameters().isEmpty()) {
      return Optional.empty();
    }
    return type.methods(call.name(), call.arguments().size()).stream()
        .filter(this::isBoundByName)
        .flatMap(wrapper -> functionRunBy(wrapper).stream())
        .filter(index -> index == call.arguments().indexOf(function))
        .map(index -> function.body())
        .findFirst();
  }

  /** No subclass, overload, proxy or lock may come between the call and the body. */
  private boolean isBoundByName(Method method) {
    return (method.isStatic() || method.modifiers().contains("private"))
        && !method.isConstructor()
        && !method.modifiers().contains("synchronized")
        && method.annotations().isEmpty()
        && type.methods().stream().filter(it -> it.name().equals(method.name())).count() == 1;
  }

  private static Optional<Integer> functionRunBy(Method method) {
    List<Statement> work = method.body().stream().flatMap(TimingWrappers::workIn).toList();
    boolean hasResult = !method.returnType().name().equals("void");
    Optional<Expression> run = hasResult ? resultOf(work) : stepOf(work);
    if (!(run.orElse(null) instanceof Expression.Call call) || !call.arguments().isEmpty()) {
      return Optional.empty();
    }
    return call.scope()
        .flatMap(Expression::simpleName)
        .map(method.parameters().stream().map(Variable::name).toList()::indexOf)
        .filter(index -> index >= 0);
  }

  private static Optional<Expression> stepOf(List<Statement> work) {
    return work.size() == 1 && work.get(0) instanceof Statement.ExpressionStatement only
        ? Optional.of(only.expression())
        : Optional.empty();
  }

  /** Returns the {@code x} of {@code return x;}, or of {@code T result = x; return result;}. */
  private static Optional<Expression> resultOf(List<Statement> work) {
    if (work.isEmpty() || !(work.get(work.size() - 1) instanceof Statement.Return exit)) {
      return Optional.empty();
    } else if (work.size() == 1) {
      return exit.value();
    }
    return work.size() == 2
            && work.get(0) instanceof Statement.LocalVariables locals
            && locals.variables().size() == 1
            && exit.value().filter(it -> it.isName(locals.variables().get(0).name())).isPresent()
        ? locals.variables().get(0).initialiser()
        : Optional.empty();
  }

  /** Returns the statements that do more than to read the clock and to log. */
  private static Stream<Statement> workIn(Statement code) {
    if (code instanceof Statement.Block block) {
      return block.statements().stream().flatMap(TimingWrappers::workIn);
    } else if (code instanceof Statement.Try attempt
        && attempt.handlers().isEmpty()
        && attempt.resources().isEmpty()
        && attempt.finallyBlock().stream().flatMap(TimingWrappers::workIn).findAny().isEmpty()) {
      return workIn(attempt.body());
    }
    return onlyMeasures(code) ? Stream.empty() : Stream.of(code);
  }

  private static boolean onlyMeasures(Statement code) {
    if (code instanceof Statement.LocalVariables locals) {
      return locals.variables().stream()
          .allMatch(local -> local.initialiser().filter(TimingWrappers::onlyReads).isPresent());
    }
    return code instanceof Statement.ExpressionStatement only
        && only.expression() instanceof Expression.Call log
        && log.scope().isPresent()
        && ReportingMethods.contains(log.name())
        && TreeParts.of(log).stream().allMatch(TimingWrappers::onlyReads);
  }

  private static boolean onlyReads(Expression code) {
    if (code instanceof Expression.Call call) {
      return call.scope()
          .flatMap(Expression::simpleName)
          .filter(receiver -> SystemClock.isReadBy(receiver, call.name()))
          .isPresent();
    }
    return code instanceof Expression.Literal
        || code.dottedName().isPresent()
        || (code instanceof Expression.Binary operation
            && onlyReads(operation.left())
            && onlyReads(operation.right()));
  }
}

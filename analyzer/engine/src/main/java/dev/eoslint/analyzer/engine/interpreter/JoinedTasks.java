package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.OwnHelpers;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides from syntax whether the code that starts an asynchronous task also waits for it, as in
 * {@code executor.submit(task).get()} or with a later {@code join()}. The frame of such a task
 * remembers the code that waits.
 */
final class JoinedTasks {

  private static final int MOST_HELPERS = 4;

  private JoinedTasks() {}

  /** Returns the frame of a task that runs on another thread, and is started at {@code start}. */
  static Frame frameOf(Optional<Site> start, Frame starter) {
    return isJoined(start, starter) ? starter.elsewhere().joinedBy(starter) : starter.elsewhere();
  }

  static boolean isJoined(Optional<Site> start, Frame starter) {
    return start.filter(site -> isJoined(site, starter)).isPresent();
  }

  /** A method that returns a future may leave the wait to its caller. */
  private static boolean isJoined(Site start, Frame starter) {
    List<MethodSymbol> stack = starter.entered();
    Site call = start;
    for (int depth = stack.size() - 1; depth >= 0; depth--) {
      Method method = stack.get(depth).declaration();
      if (!method.site().contains(call)) {
        continue;
      } else if (waitsAfter(call, method, stack.get(depth).owner())
          || closesExecutor(call, method)) {
        return true;
      }

      Optional<Site> caller =
          starter.path().stream()
              .filter(stack.get(depth)::isCalleeOf)
              .map(CallStep::site)
              .reduce((outer, inner) -> inner);
      if (caller.isEmpty() || !namesFuture(method.returnType())) {
        return false;
      }
      call = caller.get();
    }
    return false;
  }

  /** An executor that is the resource of a {@code try} waits for its tasks at the end. */
  private static boolean closesExecutor(Site start, Method method) {
    return TreeWalk.find(Statement.Try.class, method)
        .filter(attempt -> attempt.body().site().contains(start))
        .flatMap(attempt -> attempt.resources().stream())
        .flatMap(resource -> TreeWalk.find(Variable.class, resource))
        .anyMatch(variable ->
            variable.type().simpleName().endsWith("ExecutorService")
                || (variable.initialiser().orElse(null) instanceof Expression.Call call
                    && call.name().matches("new\\w+(Executor|Pool)")));
  }

  private static boolean waitsAfter(Site start, Method method, TypeSymbol in) {
    return TreeWalk.find(Expression.class, method)
        .filter(code ->
            code.site().contains(start)
                || code.site().startLine() > start.endLine()
                || isReference(code, start))
        .anyMatch(code -> isWait(code, start, method, in));
  }

  /** {@code map(this::start).forEach(CompletableFuture::join)} can stand on one line. */
  private static boolean isReference(Expression code, Site start) {
    return code instanceof Expression.MethodReference && code.site().startLine() == start.endLine();
  }

  private static boolean isWait(Expression code, Site start, Method method, TypeSymbol in) {
    if (code instanceof Expression.MethodReference reference) {
      return reference.name().equals("join");
    }
    if (!(code instanceof Expression.Call call)) {
      return false;
    } else if (call.scope().isEmpty()) {
      return call.arguments().stream()
          .anyMatch(argument ->
              isFuture(argument, start, method) && isAwaitedBy(call, argument, in, MOST_HELPERS));
    }
    Expression receiver = call.scope().get();
    return switch (call.name()) {
      // With one argument, it is the get of a map or list.
      case "get" -> call.arguments().size() != 1 && isFuture(receiver, start, method);
      case "join" -> isFuture(receiver, start, method);
      default ->
          LibraryMethod.AWAITS_TASKS.has(call.name())
              || LibraryMethod.INVOKES_TASKS.has(call.name());
    };
  }

  /** {@code awaitAll(charged, shipped)} waits if that helper does so for its parameter. */
  private static boolean isAwaitedBy(
      Expression.Call call, Expression future, TypeSymbol in, int depth) {
    Optional<Variable> parameter =
        OwnHelpers.parameterFor(future.site(), call, in)
            .filter(it -> depth > 0 && namesFuture(it.type()));
    if (parameter.isEmpty()) {
      return false;
    }
    String name = parameter.get().name();
    Method helper = OwnHelpers.targetOf(call, in).orElseThrow().declaration();
    return TreeWalk.find(Expression.class, helper)
        .filter(code -> Syntax.partsOf(code).stream().anyMatch(it -> it.isName(name)))
        .anyMatch(code ->
            (code instanceof Expression.Call inner && inner.scope().isEmpty())
                ? inner.arguments().stream()
                    .anyMatch(it -> it.isName(name) && isAwaitedBy(inner, it, in, depth - 1))
                : isWait(code, parameter.get().site(), helper, in));
  }

  private static boolean isFuture(Expression receiver, Site start, Method method) {
    if (receiver.site().contains(start) || receiver.isCallOf("allOf")) {
      return true;
    } else if (receiver instanceof Expression.Call link) {
      return link.scope().filter(scope -> isFuture(scope, start, method)).isPresent();
    }
    List<Variable> variables =
        Stream.concat(
                method.parameters().stream().filter(it -> it.site().equals(start)),
                TreeWalk.find(Variable.class, method))
            .toList();
    // The variable of a loop or lambda over futures is declared nowhere else.
    return receiver
        .simpleName()
        .filter(name ->
            variables.stream().anyMatch(variable -> holdsFutures(variable, start))
                && variables.stream()
                    .filter(variable -> variable.name().equals(name))
                    .allMatch(variable -> holdsFutures(variable, start)))
        .isPresent();
  }

  private static boolean holdsFutures(Variable variable, Site start) {
    return namesFuture(variable.type())
        || variable
            .initialiser()
            .filter(value -> value.site().contains(start) && !(value instanceof Expression.Lambda))
            .isPresent();
  }

  private static boolean namesFuture(TypeName type) {
    return type.simpleName().contains("Future")
        || type.simpleName().matches("CompletionStage|Thread")
        || type.arguments().stream().anyMatch(JoinedTasks::namesFuture);
  }
}

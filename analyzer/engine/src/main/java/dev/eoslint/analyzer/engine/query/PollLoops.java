package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides from syntax whether a method contains a Kafka poll loop on its own thread, such as {@code
 * while (running) handle(consumer.poll(timeout));}. Such a method is treated as a pipeline, and not
 * as part of the start-up of its object.
 */
public final class PollLoops {

  private PollLoops() {}

  /** Returns whether {@code method} itself has such a loop. */
  public static boolean isIn(MethodSymbol method) {
    return method.owner().declaration().methods().stream().anyMatch(it -> it.mayMention("poll"))
        && method.declaration().body().filter(it -> isIn(it, method.owner())).isPresent();
  }

  /** Returns whether {@code method} or one of its helpers has such a loop. */
  static boolean isReachedBy(MethodSymbol method) {
    return method.declaration().body().stream()
        .flatMap(body -> withHelpers(body, method.owner()))
        .anyMatch(code -> isIn(code, method.owner()));
  }

  private static boolean isIn(Statement code, TypeSymbol type) {
    return onSameThread(Statement.Loop.class, code, Statement::site)
        .flatMap(loop -> withHelpers(loop, type))
        .anyMatch(PollLoops::readsRecords);
  }

  /** Returns {@code code} and the bodies of the methods of {@code type} that it leads to. */
  private static Stream<Statement> withHelpers(Statement code, TypeSymbol type) {
    Map<Site, Statement> found = new LinkedHashMap<>();
    collect(code, type, found);
    return found.values().stream();
  }

  private static void collect(Statement code, TypeSymbol type, Map<Site, Statement> found) {
    if (found.putIfAbsent(code.site(), code) != null) {
      return;
    }
    Stream.concat(
            onSameThread(Expression.Call.class, code, Expression::site)
                .flatMap(call -> new TypedExpression(call, type).ownCallees().stream())
                .map(MethodSymbol::declaration),
            onSameThread(Expression.MethodReference.class, code, Expression::site)
                .filter(reference -> reference.scope() instanceof Expression.This)
                .flatMap(
                    reference ->
                        type.declaration().methods().stream()
                            .filter(method -> method.name().equals(reference.name()))))
        .forEach(helper -> helper.body().ifPresent(body -> collect(body, type, found)));
  }

  /** A poll whose result is dropped only waits for an assignment. */
  private static boolean readsRecords(Statement code) {
    List<Site> dropped =
        TreeWalk.find(Statement.ExpressionStatement.class, code)
            .map(it -> it.expression().site())
            .toList();
    return onSameThread(Expression.Call.class, code, Expression::site)
        .filter(call -> call.name().equals("poll") && call.arguments().size() == 1)
        .anyMatch(poll -> !dropped.contains(poll.site()));
  }

  private static <T> Stream<T> onSameThread(Class<T> form, Statement code, Function<T, Site> site) {
    List<Site> calledHere = calledInPlace(code);
    List<Site> tasks =
        TreeWalk.find(Expression.class, code)
            .filter(
                it ->
                    it instanceof Expression.Lambda
                        || it instanceof Expression.MethodReference
                        || it instanceof Expression.Creation)
            .map(Expression::site)
            .filter(task -> !calledHere.contains(task))
            .toList();
    return TreeWalk.find(form, code)
        .filter(it -> tasks.stream().noneMatch(task -> task.contains(site.apply(it))));
  }

  /** Returns the functions that {@code code} keeps in a variable and calls, as {@code f.run()}. */
  private static List<Site> calledInPlace(Statement code) {
    List<String> receivers =
        TreeWalk.find(Expression.Call.class, code)
            .flatMap(call -> call.scope().flatMap(Expression::simpleName).stream())
            .toList();
    return TreeWalk.find(Variable.class, code)
        .filter(variable -> receivers.contains(variable.name()))
        .flatMap(variable -> variable.initialiser().stream())
        .filter(value -> !(value instanceof Expression.Creation))
        .map(Expression::site)
        .toList();
  }
}

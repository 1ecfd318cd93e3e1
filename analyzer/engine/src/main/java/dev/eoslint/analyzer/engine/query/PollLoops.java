package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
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

  private final TypeSymbol type;

  private PollLoops(TypeSymbol type) {
    this.type = type;
  }

  /** Returns whether {@code method} itself has such a loop. */
  public static boolean isIn(MethodSymbol method) {
    return method.declaration().body().filter(new PollLoops(method.owner())::hasLoop).isPresent();
  }

  /** Returns whether {@code method} or one of its helpers has such a loop. */
  static boolean isReachedBy(MethodSymbol method) {
    PollLoops loops = new PollLoops(method.owner());
    return method.declaration().body().stream()
        .flatMap(loops::withHelpers)
        .anyMatch(loops::hasLoop);
  }

  private boolean hasLoop(Statement code) {
    return onSameThread(Statement.Loop.class, code, Statement::site)
        .flatMap(this::withHelpers)
        .anyMatch(this::readsRecords);
  }

  /** Returns {@code code} and the bodies of the methods of {@code type} that it leads to. */
  private Stream<Statement> withHelpers(Statement code) {
    Map<Site, Statement> found = new LinkedHashMap<>();
    collect(code, found);
    return found.values().stream();
  }

  private void collect(Statement code, Map<Site, Statement> found) {
    if (found.putIfAbsent(code.site(), code) == null) {
      onSameThread(Expression.class, code, Expression::site)
          .flatMap(call -> new TypedExpression(call, type).ownCallees().stream())
          .forEach(helper -> helper.declaration().body().ifPresent(body -> collect(body, found)));
    }
  }

  /** A poll whose result is dropped only waits for an assignment. */
  private boolean readsRecords(Statement code) {
    List<Site> dropped =
        TreeWalk.find(Statement.ExpressionStatement.class, code)
            .map(it -> it.expression().site())
            .toList();
    return onSameThread(Expression.Call.class, code, Expression::site)
        .filter(call -> call.name().equals("poll") && call.arguments().size() == 1)
        .anyMatch(poll -> !dropped.contains(poll.site()));
  }

  private <T> Stream<T> onSameThread(Class<T> form, Statement code, Function<T, Site> site) {
    List<Site> calledHere = calledInPlace(code);
    List<Site> tasks =
        TreeWalk.find(Expression.class, code)
            .filter(it -> it.isFunction() || it instanceof Expression.Creation)
            .map(Expression::site)
            .filter(task -> !calledHere.contains(task))
            .toList();
    return TreeWalk.find(form, code)
        .filter(it -> tasks.stream().noneMatch(task -> task.contains(site.apply(it))));
  }

  /** Returns the functions that {@code code} keeps in a variable and calls, as {@code f.run()}. */
  private List<Site> calledInPlace(Statement code) {
    return TreeWalk.find(Expression.Call.class, code)
        .flatMap(call ->
            new TypedExpression(call, type).receiver().flatMap(TypedExpression::local).stream())
        .flatMap(variable -> variable.declaration().initialiser().stream())
        .filter(value -> !(value instanceof Expression.Creation))
        .map(Expression::site)
        .toList();
  }
}

package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds, for a condition such as {@code batch.size() >= 100}, the loops that iterate over all of
 * that collection. The threshold then tells how many iterations these loops make.
 */
final class SizeThresholdLoops {

  private SizeThresholdLoops() {}

  /**
   * Returns the loops over the collection that has to be large for {@code condition} to hold.
   *
   * @param type the type that the condition is written in
   */
  static Set<Site> loops(Expression condition, TypeSymbol type) {
    return collection(condition)
        .flatMap(name -> new TypedExpression(name, type).variable())
        .map(variable -> loopsOver(variable, type))
        .orElseGet(Set::of);
  }

  private static Optional<Expression> collection(Expression condition) {
    if (!(condition instanceof Expression.Binary binary)) {
      return Optional.empty();
    } else if (binary.operator().equals("&&")) {
      return collection(binary.left()).or(() -> collection(binary.right()));
    }
    return binary.left() instanceof Expression.Call call && call.name().equals("size")
        ? call.scope()
        : Optional.empty();
  }

  private static Set<Site> loopsOver(VariableSymbol collection, TypeSymbol type) {
    Predicate<Optional<Expression>> isIt =
        operand ->
            operand
                .filter(name -> new TypedExpression(name, type).names(collection.declaration()))
                .isPresent();
    Set<Site> loops = new TreeSet<>();
    type.find(Statement.Loop.class)
        .filter(loop -> isIt.test(loop.iterable()) && !Syntax.mayEndEarly(loop))
        .forEach(loop -> loops.add(loop.site()));
    type.find(Expression.Call.class)
        .filter(call -> LibraryMethod.FOR_EACH.has(call.name()) && isIt.test(call.scope()))
        .forEach(call -> loops.add(call.site()));
    return loops;
  }
}

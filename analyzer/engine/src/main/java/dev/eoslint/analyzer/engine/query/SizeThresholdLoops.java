package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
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
        .filter(name -> isDeclaredOnce(name, type.declaration()))
        .map(name -> loopsOver(name, type))
        .orElseGet(Set::of);
  }

  private static Optional<String> collection(Expression condition) {
    if (!(condition instanceof Expression.Binary binary)) {
      return Optional.empty();
    } else if (binary.operator().equals("&&")) {
      return collection(binary.left()).or(() -> collection(binary.right()));
    }
    return binary.left() instanceof Expression.Call call && call.name().equals("size")
        ? call.scope().flatMap(Expression::simpleName)
        : Optional.empty();
  }

  /** A loop over another variable of the same name may go over a part of the collection. */
  private static boolean isDeclaredOnce(String name, TypeDeclaration type) {
    List<Variable> declared = new ArrayList<>(type.fields());
    type.methods().forEach(method -> declared.addAll(method.parameters()));
    TreeWalk.find(Variable.class, type).forEach(declared::add);
    TreeWalk.find(Statement.Loop.class, type)
        .forEach(loop -> loop.element().ifPresent(declared::add));
    TreeWalk.find(Expression.Lambda.class, type)
        .forEach(lambda -> declared.addAll(lambda.parameters()));
    return declared.stream().filter(variable -> variable.name().equals(name)).count() == 1;
  }

  private static Set<Site> loopsOver(String name, TypeSymbol type) {
    Predicate<Optional<Expression>> isIt =
        operand -> operand.flatMap(Expression::simpleName).equals(Optional.of(name));
    Set<Site> loops = new TreeSet<>();
    TreeWalk.find(Statement.Loop.class, type.declaration())
        .filter(loop -> isIt.test(loop.iterable()) && !canEndEarly(loop))
        .forEach(loop -> loops.add(loop.site()));
    TreeWalk.find(Expression.Call.class, type.declaration())
        .filter(call -> LibraryMethod.FOR_EACH.has(call.name()) && isIt.test(call.scope()))
        .forEach(call -> loops.add(call.site()));
    return loops;
  }

  private static boolean canEndEarly(Statement.Loop loop) {
    return TreeWalk.find(Statement.class, loop.body())
        .anyMatch(each -> each instanceof Statement.Break || each instanceof Statement.Return);
  }
}

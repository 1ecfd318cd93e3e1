package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows a value forward in its class, through local variables and the parameters and results of
 * private helpers, to the places that do something with it. Variables go by their names.
 */
public final class ValueUses {
  private final TypeSymbol type;
  private final Set<Site> followed = new HashSet<>();

  private ValueUses(TypeSymbol type) {
    this.type = type;
  }

  /** Returns where the value of the expression at {@code value} ends up. */
  public static List<Site> of(Site value, TypeSymbol type) {
    return new ValueUses(type).follow(value).toList();
  }

  private Stream<Site> follow(Site value) {
    if (!followed.add(value)) {
      return Stream.empty();
    }
    return holderOf(value)
        .map(
            holder ->
                find(Expression.Name.class)
                    .filter(it -> it.isName(holder.name()))
                    .map(Expression::site))
        .or(() -> returnedBy(value).map(this::callsOf))
        .or(() -> passedThrough(value).map(Stream::of))
        .map(next -> next.flatMap(this::follow))
        .orElseGet(() -> Stream.of(value));
  }

  private Optional<Variable> holderOf(Site value) {
    return Stream.concat(
            find(Variable.class).filter(local -> isAt(local.initialiser(), value)),
            find(Expression.Call.class)
                .flatMap(call -> OwnHelpers.parameterFor(value, call, type).stream()))
        .findFirst();
  }

  private Optional<MethodSymbol> returnedBy(Site value) {
    return Syntax.declaredAround(value, type)
        .filter(method -> method.declaration().isPrivateHelper())
        .filter(
            method ->
                CallStack.partsOf(method, Statement.Return.class)
                    .anyMatch(exit -> isAt(exit.value(), value)));
  }

  /** A method reference counts as a use that is not followed. */
  private Stream<Site> callsOf(MethodSymbol helper) {
    String name = helper.declaration().name();
    return Stream.concat(
            find(Expression.Call.class).filter(call -> call.name().equals(name)),
            find(Expression.MethodReference.class).filter(it -> it.name().equals(name)))
        .map(Expression::site);
  }

  private Optional<Site> passedThrough(Site value) {
    return find(Expression.Call.class)
        .filter(call -> isAt(OwnHelpers.resultPassedThrough(call, type), value))
        .map(Expression::site)
        .findFirst();
  }

  private static boolean isAt(Optional<Expression> code, Site site) {
    return code.filter(it -> it.site().equals(site)).isPresent();
  }

  private <T> Stream<T> find(Class<T> form) {
    return TreeWalk.find(form, type.declaration());
  }
}

package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which settings in code cannot be those that a consumer lacks, because their method hands
 * them to another call and does not give them back.
 */
record SpentSettings(JavaProject project) {

  /**
   * Returns whether the setting at {@code definition} is for another consumer than the one with
   * these configurations. That takes a known source of the latter: a consumer whose settings come
   * from an unseen caller may be what the call creates.
   */
  boolean isForAnother(Site definition, List<ClientConfig> lost) {
    List<Site> sources =
        lost.stream().flatMap(config -> config.unseen().stream()).map(UnseenInput::site).toList();
    return !sources.isEmpty()
        && methodAround(definition)
            .filter(method -> sources.stream().noneMatch(method.declaration().site()::contains))
            .filter(method -> spends(method, definition))
            .isPresent();
  }

  private Optional<MethodSymbol> methodAround(Site place) {
    return project.sources().file(place.file()).filter(any -> place.isInCode()).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(type -> type.declaredMethods(method -> method.site().contains(place)))
        .findFirst();
  }

  private static boolean spends(MethodSymbol symbol, Site definition) {
    Method method = symbol.declaration();
    // A framework can pass the result of a bean, or the map that a callback has filled, anywhere.
    if (method.isConstructor()
        || SettingsMaps.returnsMap(method)
        || method.hasAnnotation("Bean")
        || method.hasAnnotation("Override")) {
      return false;
    }
    List<Expression> map =
        symbol
            .find(Expression.Call.class)
            .filter(call -> call.site().contains(definition))
            .reduce((outer, inner) -> inner)
            .map(call -> occurrencesOfMap(new TypedExpression(call, symbol.owner())).toList())
            .orElse(List.of());
    return symbol
        .find(Expression.class)
        .filter(code -> !code.isCallOf("putAll"))
        .filter(code -> !(code instanceof Expression.Call call && Reporting.isReport(call.name())))
        .flatMap(code -> code.arguments().stream())
        .anyMatch(map::contains);
  }

  /** Returns the uses of the local map that a call fills, or the call if it makes the map. */
  private static Stream<Expression> occurrencesOfMap(TypedExpression call) {
    return call.receiver()
        .flatMap(TypedExpression::local)
        .map(LocalSymbol::uses)
        .orElseGet(() -> Stream.of(call.expression()));
  }
}

package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which settings in code cannot be those that a consumer lacks, because their method hands
 * them to another call and does not give them back.
 */
record SpentSettings(JavaProject project, FactCollector facts) {

  private static final int MOST_CALLERS_IN_A_ROW = 3;

  /**
   * Returns whether the setting at {@code definition} is for another consumer than the one that is
   * created at {@code creation}. That takes a container, or a known source of the settings: a plain
   * consumer that gets them from an unseen caller may be what the call creates.
   */
  boolean isForAnother(Site definition, Site creation, List<ClientConfig> lost) {
    List<Site> sources =
        lost.stream().flatMap(config -> config.unseen().stream()).map(UnseenInput::site).toList();
    List<Site> setup = Stream.concat(sources.stream(), Stream.of(creation)).toList();
    boolean ofContainer =
        facts.consumers().stream()
            .anyMatch(
                each -> each.creation().equals(creation) && each.framework().managesClients());
    return (ofContainer || !sources.isEmpty())
        && callAround(definition)
            .filter(put ->
                isSpent(
                    put.receiver().filter(map -> map.local().isPresent()).orElse(put), setup, 0))
            .isPresent();
  }

  private Optional<TypedExpression> callAround(Site place) {
    return project.sources().file(place.file()).filter(any -> place.isInCode()).stream()
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(type -> type.declaredMethods(method -> method.site().contains(place)))
        .flatMap(SpentSettings::callsIn)
        .filter(call -> call.expression().site().contains(place))
        .reduce((outer, inner) -> inner);
  }

  /** Returns whether a map ends in a call, in code that has none of the places of {@code setup}. */
  private static boolean isSpent(TypedExpression map, List<Site> setup, int depth) {
    MethodSymbol symbol = map.method().orElse(null);
    if (symbol == null || depth > MOST_CALLERS_IN_A_ROW) {
      return false;
    }
    Method method = symbol.declaration();
    // A framework can pass a bean, or the map that a callback has filled, anywhere.
    if (method.isConstructor()
        || method.hasAnnotation("Bean")
        || (method.hasAnnotation("Override") && map.isParameter())
        || setup.stream().anyMatch(method.site()::contains)) {
      return false;
    } else if (SettingsMaps.returnsMap(method)) {
      List<TypedExpression> results = callsOf(symbol);
      return !results.isEmpty()
          && results.stream().allMatch(result -> isSpent(result, setup, depth + 1));
    }
    return symbol
        .find(Expression.class)
        .filter(code -> !code.isCallOf("putAll"))
        .filter(code -> !(code instanceof Expression.Call call && Reporting.isReport(call.name())))
        .flatMap(code -> map.part(code).arguments())
        .anyMatch(argument -> isSame(argument, map));
  }

  private static List<TypedExpression> callsOf(MethodSymbol method) {
    return method
        .owner()
        .possibleUsersOf(method.declaration().name())
        .flatMap(SpentSettings::callsIn)
        .filter(call -> call.mayCall(method))
        .toList();
  }

  /** Returns whether an argument is the map, its variable, or a variable that starts with it. */
  private static boolean isSame(TypedExpression argument, TypedExpression map) {
    Optional<Expression> written = Optional.of(map.expression());
    return argument.expression().equals(map.expression())
        || argument
            .local()
            .filter(local ->
                map.local().equals(Optional.of(local))
                    || local.declaration().initialiser().equals(written))
            .isPresent();
  }

  private static Stream<TypedExpression> callsIn(MethodSymbol method) {
    return method
        .find(Expression.Call.class)
        .map(call -> new TypedExpression(call, method.owner()));
  }
}

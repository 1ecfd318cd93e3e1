package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.evident.WrittenValues;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a subclass of a factory does to the settings, where it overrides how clients are made. */
record FactorySubclass(TypeSymbol type, Configurations configurations) {
  private static final Set<String> BY_KEY = Set.of("put", "putIfAbsent", "setProperty", "remove");

  void applyTo(ClientFact client) {
    List<Method> overrides =
        type.declaration().methods().stream()
            .filter(
                method -> method.name().startsWith("create") || method.name().endsWith("Configs"))
            .toList();
    if (!overrides.stream().allMatch(this::leavesMainSettings)) {
      Overrides.UNKNOWN.applyTo(client);
      overrides.stream()
          .flatMap(method -> method.body().stream())
          .flatMap(body -> body.statements().stream())
          .flatMap(this::settingOf)
          .forEach(setting -> apply(setting, client));
    } else if (!overrides.isEmpty()) {
      client.configure(
          client.configs().stream()
              .map(config -> config.withUnreadSource("the class " + type.displayName()))
              .toList());
    }
  }

  /** Returns the main setting that a statement puts. It is only assumed to reach the client. */
  private Stream<Setting> settingOf(Statement code) {
    if (!(code instanceof Statement.ExpressionStatement alone
        && alone.expression() instanceof Expression.Call put
        && put.name().equals("put")
        && put.arguments().size() == 2)) {
      return Stream.empty();
    }
    return keyOf(put).stream()
        .flatMap(MainSetting::namedIn)
        .map(MainSetting::key)
        .map(key ->
            new Setting(
                key,
                WrittenValues.of(put.arguments().get(1), type, configurations::variable),
                put.site(),
                key,
                true,
                false,
                true));
  }

  private static void apply(Setting setting, ClientFact client) {
    boolean isId = setting.key().equals(ProducerFactories.TRANSACTIONAL_ID);
    // Only the factory's own prefix turns transactions on, and a constant is no better than that.
    if (isId && (client.identities().isEmpty() || setting.value().text().isPresent())) {
      return;
    }
    new Overrides(List.of(setting), false).applyTo(client);
    if (isId) {
      client.replaceIdentities(
          List.of(new TransactionalIdentity(setting.value(), setting.site(), true)));
    }
  }

  private Optional<String> keyOf(Expression.Call call) {
    Expression key = call.arguments().get(0);
    return ConstantTexts.of(key, type)
        .or(() ->
            key.lastName()
                .filter(name -> name.endsWith("_CONFIG"))
                .map(name -> name.replace("_CONFIG", "")));
  }

  /** It may copy the settings, set other keys, and hand the result to Spring or Kafka. */
  private boolean leavesMainSettings(Method method) {
    List<Variable> maps =
        Stream.concat(method.parameters().stream(), TreeWalk.find(Variable.class, method))
            .filter(each ->
                each.type().isInferred()
                    || Stream.of("Map", "Properties").anyMatch(each.type().simpleName()::endsWith))
            .toList();
    Predicate<Expression> isMap =
        code -> maps.stream().anyMatch(new TypedExpression(code, type)::names);
    return maps.stream()
            .flatMap(map -> map.initialiser().stream())
            .allMatch(value -> isCopy(value, isMap))
        && TreeWalk.find(Expression.Call.class, method).allMatch(call -> isHarmless(call, isMap));
  }

  private static boolean isCopy(Expression value, Predicate<Expression> isMap) {
    return isMap.test(value)
        || isInherited(value)
        || (value instanceof Expression.Creation copy
            && copy.arguments().stream().allMatch(each -> isCopy(each, isMap)));
  }

  private boolean isHarmless(Expression.Call call, Predicate<Expression> isMap) {
    if (BY_KEY.contains(call.name()) && !call.arguments().isEmpty()) {
      return keyOf(call).filter(name -> MainSetting.namedIn(name).findAny().isEmpty()).isPresent();
    } else if (isInherited(call)) {
      return call.arguments().stream()
          .allMatch(each ->
              each.simpleName()
                  .filter(
                      name -> isMap.test(each) || new TypedExpression(each, type).field().isEmpty())
                  .isPresent());
    }
    return Reporting.isReport(call.name())
        || (call.scope().filter(isMap).isPresent()
            ? call.name().startsWith("get") || call.name().equals("containsKey")
            : call.arguments().stream().noneMatch(isMap));
  }

  private static boolean isInherited(Expression code) {
    return code instanceof Expression.Call call
        && call.scope().filter(Expression.Super.class::isInstance).isPresent();
  }
}

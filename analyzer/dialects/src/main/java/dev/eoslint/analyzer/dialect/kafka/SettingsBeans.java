package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.inject.Providers;
import dev.eoslint.analyzer.dialect.kafka.producer.BeanMethods;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Injects the settings that a method of Guice, Dagger, CDI or Micronaut provides: a map, a string,
 * or an object of plain data. Spring's dialect resolves its own beans.
 */
final class SettingsBeans implements FrameworkModel {
  private static final Set<String> SETTINGS =
      Set.of("java.util.Map", "java.util.Properties", "java.lang.String");

  private final JavaProject project;
  private final Set<MethodSymbol> running = new HashSet<>();
  private @Nullable Map<String, List<MethodSymbol>> makers;

  SettingsBeans(JavaProject project) {
    this.project = project;
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    if (makers().isEmpty() || !InjectedBeans.isInjected(variable, owner)) {
      return Optional.empty();
    }
    return Providers.inject(
        variable.type(),
        owner,
        state,
        wanted ->
            InjectedBeans.choose(
                    variable,
                    wanted,
                    owner,
                    makers().getOrDefault(owner.resolve(wanted).name(), List.of()).stream()
                        .filter(maker -> !InjectedBeans.differInQualifier(variable, maker))
                        .toList())
                .flatMap(maker -> make(maker, new Execution(state, frame, engine).atStartup())));
  }

  /** A method that needs its own result gets nothing. One without a scope runs for each user. */
  private Optional<AbstractValue> make(MethodSymbol maker, Execution at) {
    if (!running.add(maker)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          BeanMethods.isSingleton(maker)
              ? at.singleton(
                  "bean " + maker.declaration().site(), () -> InjectedBeans.make(maker, at))
              : InjectedBeans.make(maker, at));
    } finally {
      running.remove(maker);
    }
  }

  private Map<String, List<MethodSymbol>> makers() {
    if (makers == null) {
      makers =
          BeanMethods.making(SettingsBeans::isSettings, project).stream()
              .filter(BeanMethods::isOutsideSpring)
              .collect(Collectors.groupingBy(maker -> maker.returnType().name()));
    }
    return makers;
  }

  private static boolean isSettings(JavaType type) {
    return type.symbol()
        .map(SettingsBeans::isPlainData)
        .orElseGet(() -> SETTINGS.contains(type.name()));
  }

  private static boolean isPlainData(TypeSymbol type) {
    return !type.isInterface()
        && type.superClass().isEmpty()
        && FieldChanges.instanceFields(type).stream()
            .map(field -> field.type().name())
            .allMatch(name -> !name.contains(".") || name.startsWith("java."));
  }
}

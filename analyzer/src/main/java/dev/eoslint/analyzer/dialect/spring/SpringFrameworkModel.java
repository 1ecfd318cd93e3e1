package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spring.bean.BoundSettings;
import dev.eoslint.analyzer.dialect.spring.bean.InjectedProperties;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.Set;

/** What Spring injects. */
final class SpringFrameworkModel implements FrameworkModel {

  private final SpringApplication spring;
  private final InjectedProperties injected;
  private final BoundSettings settings;

  SpringFrameworkModel(SpringApplication spring, Configurations configurations) {
    this.spring = spring;
    this.injected = new InjectedProperties(configurations);
    this.settings = new BoundSettings(spring.beans(), configurations);
  }

  @Override
  public Set<String> annotations(AnnotationRole role) {
    return switch (role) {
      case INJECTED_CONSTRUCTOR -> Set.of("Autowired");
      case INITIALISER -> Set.of("EventListener");
      case PREFERRED_IMPLEMENTATION -> Set.of("Primary");
    };
  }

  @Override
  public boolean fills(TypeSymbol type) {
    return settings.contains(type);
  }

  @Override
  public void fill(AbstractValue object, TypeSymbol type, State state) {
    settings.fill(object, type, state);
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    Optional<Integer> listener = spring.listeners().readerOf(variable, state);
    if (listener.isPresent()) {
      return Optional.of(
          new AbstractValue.Opaque(
              Optional.of(owner.resolve(variable.type())), Set.of(listener.get())));
    }
    Optional<AbstractValue> configured =
        injected.value(variable.annotations(), owner, state, frame, engine);
    if (configured.isPresent()) {
      return configured;
    }
    return bean(variable, owner, state, frame, engine);
  }

  private Optional<AbstractValue> bean(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    JavaType type = owner.resolve(variable.type());
    if (!SpringTypes.isKnown(type.name())) {
      return Optional.empty();
    }
    String file = owner.file().path();
    Optional<SpringBeans.Bean> candidate = spring.beans().candidate(variable, type, file);
    if (candidate.isPresent()) {
      return Optional.of(spring.create(candidate.get(), state, frame, engine));
    }
    return spring.bootBean(type, file, state).map(AbstractValue.Reference::new);
  }
}

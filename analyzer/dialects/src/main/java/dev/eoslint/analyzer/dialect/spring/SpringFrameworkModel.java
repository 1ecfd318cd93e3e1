package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.BoundSettings;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What Spring injects. */
record SpringFrameworkModel(SpringBeans definitions, BeanFactory beans, BoundSettings settings)
    implements FrameworkModel {

  @Override
  public Set<String> annotations(AnnotationRole role) {
    return switch (role) {
      case INJECTED_CONSTRUCTOR -> Set.of("Autowired");
      case INITIALISER -> Set.of("Autowired", "Value");
      case PROPERTY -> Set.of("Value", "ConfigProperty");
    };
  }

  @Override
  public boolean manages(TypeSymbol type) {
    return makerOf(type).isPresent();
  }

  @Override
  public Optional<MethodSymbol> makerOf(TypeSymbol type) {
    return definitions.makerOf(type);
  }

  @Override
  public List<TypeSymbol> heirsOf(TypeSymbol type) {
    return definitions.heirsOf(type);
  }

  @Override
  public boolean runsPerHeir(MethodSymbol method) {
    return method.declaration().hasAnnotation("Bean") && heirsOf(method.owner()).size() > 1;
  }

  @Override
  public boolean neverRuns(MethodSymbol method) {
    return definitions.activation().neverRuns(method);
  }

  @Override
  public boolean neverCreates(TypeSymbol type) {
    return definitions.activation().excludes(type);
  }

  @Override
  public boolean isNamed(TypeSymbol type, String name) {
    return makerOf(type)
        .map(maker ->
            definitions.named(name).stream()
                .map(SpringBeans.Bean::method)
                .toList()
                .equals(List.of(maker)))
        .orElseGet(
            () -> SpringBeans.nameOf(type).equals(name) && definitions.named(name).isEmpty());
  }

  @Override
  public List<TypeSymbol> unselected(List<TypeSymbol> rivals, Frame frame) {
    return definitions.activation().unselected(rivals, frame);
  }

  @Override
  public boolean areAlternatives(TypeSymbol one, TypeSymbol other) {
    return definitions.activation().areAlternatives(one, other);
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
    return beans.inject(variable, owner, new Execution(state, frame, engine));
  }
}

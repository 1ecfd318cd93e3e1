package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines the models of several frameworks into one {@link FrameworkModel}. All are told of
 * events; where one answer is needed, the first model that has one decides.
 */
public record CompositeFramework(List<FrameworkModel> parts) implements FrameworkModel {
  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    return FirstAnswer.of(parts, part -> part.inject(variable, owner, state, frame, engine));
  }

  @Override
  public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    return FirstAnswer.of(parts, part -> part.around(method, frame));
  }

  @Override
  public void enters(MethodSymbol method, Frame frame) {
    parts.forEach(part -> part.enters(method, frame));
  }

  @Override
  public boolean runsElsewhere(MethodSymbol method, AbstractValue self, Frame frame) {
    return parts.stream().anyMatch(part -> part.runsElsewhere(method, self, frame));
  }

  @Override
  public Optional<MethodSymbol> proxyOf(MethodSymbol method, Site call, Frame frame) {
    return FirstAnswer.of(parts, part -> part.proxyOf(method, call, frame));
  }

  @Override
  public boolean manages(TypeSymbol type) {
    return parts.stream().anyMatch(part -> part.manages(type));
  }

  @Override
  public Optional<MethodSymbol> makerOf(TypeSymbol type) {
    return FirstAnswer.of(parts, part -> part.makerOf(type));
  }

  @Override
  public List<TypeSymbol> heirsOf(TypeSymbol type) {
    return parts.stream().flatMap(part -> part.heirsOf(type).stream()).toList();
  }

  @Override
  public boolean runsPerHeir(MethodSymbol method) {
    return parts.stream().anyMatch(part -> part.runsPerHeir(method));
  }

  @Override
  public boolean neverRuns(MethodSymbol method) {
    return parts.stream().anyMatch(part -> part.neverRuns(method));
  }

  @Override
  public boolean neverCreates(TypeSymbol type) {
    return parts.stream().anyMatch(part -> part.neverCreates(type));
  }

  @Override
  public boolean isNamed(TypeSymbol type, String name) {
    return parts.stream().anyMatch(part -> part.isNamed(type, name));
  }

  @Override
  public List<TypeSymbol> unselected(List<TypeSymbol> rivals, Frame frame) {
    return parts.stream().flatMap(part -> part.unselected(rivals, frame).stream()).toList();
  }

  @Override
  public boolean areAlternatives(TypeSymbol one, TypeSymbol other) {
    return parts.stream().anyMatch(part -> part.areAlternatives(one, other));
  }

  @Override
  public void afterCall(Invocation call) {
    parts.forEach(part -> part.afterCall(call));
  }

  @Override
  public boolean fills(TypeSymbol type) {
    return parts.stream().anyMatch(part -> part.fills(type));
  }

  @Override
  public void fill(AbstractValue object, TypeSymbol type, State state) {
    parts.forEach(part -> part.fill(object, type, state));
  }

  @Override
  public Set<String> annotations(AnnotationRole role) {
    return parts.stream()
        .flatMap(part -> part.annotations(role).stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}

package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Combines several library models into one {@link LibrarySemantics}. All are told of events; where
 * one answer is needed, the first model that has one decides. It caches which models each library
 * method concerns, and which types they know.
 */
public final class CompositeSemantics implements LibrarySemantics {
  private final List<LibrarySemantics> parts;
  private final Map<List<String>, Concerned> byTypeAndMethod = new HashMap<>();

  private final Map<String, List<LibrarySemantics>> byHook = new HashMap<>();
  private final Map<String, Boolean> knownTypes = new HashMap<>();

  /**
   * The parts that the calls of one method concern, and those of them that observe or fail them.
   */
  private record Concerned(
      List<LibrarySemantics> all,
      List<LibrarySemantics> observing,
      List<LibrarySemantics> failing) {
    Concerned(List<LibrarySemantics> all) {
      this(all, Implementers.of("observe", all), Implementers.of("failures", all));
    }
  }

  public CompositeSemantics(List<LibrarySemantics> parts) {
    this.parts = List.copyOf(parts);
  }

  public List<LibrarySemantics> parts() {
    return parts;
  }

  /** Returns the parts that the calls of a method concern, with nested composites flattened. */
  public List<LibrarySemantics> partsFor(String type, String method) {
    return concernedBy(type, method).all();
  }

  private Concerned concernedBy(String type, String method) {
    return byTypeAndMethod.computeIfAbsent(
        List.of(type, method),
        key ->
            new Concerned(
                parts.stream()
                    .filter(part -> part.concerns(type, method))
                    .flatMap(part ->
                        part instanceof CompositeSemantics nested
                            ? nested.partsFor(type, method).stream()
                            : Stream.of(part))
                    .toList()));
  }

  private Concerned concernedBy(Invocation call) {
    return concernedBy(call.typeName(), call.method());
  }

  private List<LibrarySemantics> partsWith(String hook) {
    return byHook.computeIfAbsent(hook, name -> Implementers.of(name, parts));
  }

  @Override
  public boolean concerns(String type, String method) {
    return !partsFor(type, method).isEmpty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return FirstAnswer.of(concernedBy(invocation).all(), part -> part.call(invocation));
  }

  @Override
  public void observe(Invocation invocation) {
    concernedBy(invocation).observing().forEach(part -> part.observe(invocation));
  }

  @Override
  public Optional<List<Failure>> failures(Invocation invocation) {
    return FirstAnswer.of(concernedBy(invocation).failing(), part -> part.failures(invocation));
  }

  @Override
  public Optional<String> superClassOf(String exception) {
    return FirstAnswer.of(partsWith("superClassOf"), part -> part.superClassOf(exception));
  }

  @Override
  public boolean throwsOnly(String exception) {
    return parts.stream().anyMatch(part -> part.throwsOnly(exception));
  }

  @Override
  public boolean takesBack(String method) {
    return parts.stream().anyMatch(part -> part.takesBack(method));
  }

  @Override
  public void executionEnds(State state, Optional<String> exception, Frame frame) {
    parts.forEach(part -> part.executionEnds(state, exception, frame));
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    partsWith("resultDropped").forEach(part -> part.resultDropped(result, call, state, frame));
  }

  @Override
  public void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {
    partsWith("onEscape").forEach(part -> part.onEscape(value, state, frame, engine));
  }

  @Override
  public void answered(AbstractValue value, State state, Frame frame, Engine engine) {
    parts.forEach(part -> part.answered(value, state, frame, engine));
  }

  @Override
  public void calledAgain(
      MethodSymbol method, List<AbstractValue> arguments, Site call, State state, Frame frame) {
    parts.forEach(part -> part.calledAgain(method, arguments, call, state, frame));
  }

  @Override
  public void notFollowed(UnfollowedCall call) {
    partsWith("notFollowed").forEach(part -> part.notFollowed(call));
  }

  @Override
  public void switchedOff(
      SwitchedOffCall call, Optional<MethodSymbol> method, State state, Frame frame) {
    parts.forEach(part -> part.switchedOff(call, method, state, frame));
  }

  @Override
  public void givenUp(MethodSymbol root) {
    parts.forEach(part -> part.givenUp(root));
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return FirstAnswer.of(partsWith("constant"), part -> part.constant(typeName, field, site));
  }

  @Override
  public Optional<HeapObject> symbolic(JavaType type) {
    return FirstAnswer.of(parts, part -> part.symbolic(type));
  }

  @Override
  public Optional<Typestate> statusFromOutside(JavaType type) {
    return FirstAnswer.of(parts, part -> part.statusFromOutside(type));
  }

  @Override
  public boolean provides(TypeSymbol type) {
    return parts.stream().anyMatch(part -> part.provides(type));
  }

  @Override
  public boolean replaces(MethodSymbol method) {
    return partsWith("replaces").stream().anyMatch(part -> part.replaces(method));
  }

  @Override
  public boolean actsOn(String qualifiedName) {
    return parts.stream().anyMatch(part -> part.actsOn(qualifiedName));
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return knownTypes.computeIfAbsent(
        qualifiedName, name -> parts.stream().anyMatch(part -> part.knowsType(name)));
  }

  @Override
  public List<AbstractValue> passedIn(
      MethodSymbol method, List<AbstractValue> arguments, State state, Frame frame) {
    List<AbstractValue> refined = arguments;
    for (LibrarySemantics part : parts) {
      refined = part.passedIn(method, refined, state, frame);
    }
    return refined;
  }

  @Override
  public List<FlowTracker> trackers() {
    return parts.stream().flatMap(part -> part.trackers().stream()).toList();
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return parts.stream().anyMatch(part -> part.followsSubclassesOf(qualifiedName));
  }

  @Override
  public boolean followsBeansOf(String qualifiedName) {
    return parts.stream().anyMatch(part -> part.followsBeansOf(qualifiedName));
  }
}

package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The calls with which a framework hands each record to a method of the application.
 *
 * <p>A dialect returns it first from {@code frameworks()}. For each listener, it calls {@link
 * #start}, reports the consumer and the pipeline, and runs the method with {@link
 * Interpreter#runRoot} inside the pipeline or its transaction. The arguments then derive from the
 * consumed record, which is what makes a key or a lookup evidence of idempotency.
 */
public final class ListenerCalls implements FrameworkModel {

  private static final String RECORD = "consumed record";

  private final FactCollector facts;
  private final Set<Variable> parameters = Collections.newSetFromMap(new IdentityHashMap<>());

  public ListenerCalls(FactCollector facts) {
    this.facts = facts;
  }

  /**
   * Starts the execution in which {@code listener} is called.
   *
   * @return where the dialect can evaluate annotations and create beans before the call
   */
  public Execution start(MethodSymbol listener, Interpreter interpreter) {
    parameters.addAll(listener.declaration().parameters());
    facts.startExecution(Optional.empty());
    return Execution.start(listener.owner(), interpreter.engine());
  }

  /** Returns whether {@code value} derives from the record that the running listener received. */
  public static boolean derivesFromRecord(AbstractValue value, State state) {
    return state
        .singleton(RECORD)
        .filter(Sources.ofAll(List.of(value), state)::contains)
        .isPresent();
  }

  @Override
  public Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    if (!parameters.contains(variable)) {
      return Optional.empty();
    }
    JavaType type = owner.resolve(variable.type());
    // The terms of an object's members need no root, but a plain value has only its name.
    boolean plain = type.symbol().isEmpty() && type.arguments().isEmpty();
    return Optional.of(
        received(Optional.of(type), state)
            .withTerm(Optional.of(Term.ofParameter(variable.name())).filter(any -> plain)));
  }

  /** Returns an argument that derives from the consumed record. */
  public static AbstractValue received(Optional<JavaType> type, State state) {
    if (state.singleton(RECORD).isEmpty()) {
      state.rememberSingleton(
          RECORD,
          state.allocate(new LibraryObject(JavaType.library(RECORD), Optional.empty(), Map.of())));
    }
    return new AbstractValue.Opaque(type, Set.of(state.singleton(RECORD).orElseThrow()));
  }
}

package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The execution in which beans are created. Each has its own instances of them. */
public record Execution(State state, Frame frame, Engine engine) {

  /** Starts an execution in which no bean exists yet, on behalf of {@code type}. */
  public static Execution start(TypeSymbol type, Engine engine) {
    return new Execution(
        new State(), Frame.root(type, Optional.empty(), new AbstractValue.Null()), engine);
  }

  public static Execution of(Invocation call) {
    return new Execution(call.state(), call.frame(), call.engine());
  }

  /** Returns the object called {@code name}, which {@code creation} makes on first use. */
  public AbstractValue singleton(String name, Supplier<AbstractValue> creation) {
    Optional<Integer> known = state.singleton(name);
    if (known.isPresent()) {
      return new AbstractValue.Reference(known.get());
    }
    AbstractValue created = creation.get();
    created.onlyObject().ifPresent(id -> state.rememberSingleton(name, id));
    return created;
  }

  /** Returns an attribute of the library object that {@code holder} refers to. */
  public Optional<AbstractValue> attribute(AbstractValue holder, String name) {
    return state.attribute(holder, name);
  }

  /** Sets an attribute of the library objects that {@code holder} can refer to. */
  public void setAttribute(AbstractValue holder, String name, AbstractValue value) {
    state.setAttribute(holder, name, value);
  }

  /** Runs {@code callback} on {@code target}; returns false if its code is not in the project. */
  public boolean apply(AbstractValue callback, AbstractValue target) {
    engine.run(callback, List.of(target), state, frame, Engine.Timing.IN_PLACE);
    return state.isCode(callback);
  }

  /** Beans are created at startup, outside the calls and scopes that first need them. */
  public Execution atStartup() {
    return new Execution(
        state,
        Frame.root(frame.type(), Optional.empty(), new AbstractValue.Null())
            .inScope(new Frame.Startup()),
        engine);
  }
}

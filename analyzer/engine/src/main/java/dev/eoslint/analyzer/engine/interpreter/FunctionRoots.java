package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs entry points that are function objects and not methods: functions that a framework obtains
 * once, for example from a bean method, and then calls with each record.
 */
public record FunctionRoots(Interpreter interpreter) {

  /** What the framework does with one record. */
  @FunctionalInterface
  public interface Call {
    /** Returns what the framework gets back. */
    AbstractValue run(State state, Engine engine);
  }

  /**
   * Executes {@code call} as a root, with a state and a budget of its own.
   *
   * @param place the method that names the root in reports
   * @param scopes the scopes that the framework holds open around it
   */
  public void run(MethodSymbol place, List<Frame.EnclosingScope> scopes, Call call) {
    interpreter.runGuarded(
        place,
        () -> {
          State state = new State();
          Exits exits = Exits.uncaught();
          Engine engine = new CallEngine(interpreter, exits);
          AbstractValue result = call.run(state, engine);
          Frame frame = frameIn(place.owner(), Optional.of(place), scopes);
          interpreter.semantics().answered(result, state, frame, engine);
          new ExecutionEndNotifier(interpreter).ended(state, exits, frame);
        });
  }

  /** Returns the frame from which a root calls a function that is written in {@code method}. */
  public static Frame frameIn(
      TypeSymbol type, Optional<MethodSymbol> method, List<Frame.EnclosingScope> scopes) {
    Frame frame = Frame.root(type, method, new AbstractValue.Null());
    for (Frame.EnclosingScope scope : scopes) {
      frame = frame.inScope(scope);
    }
    return frame;
  }

  /** Returns what {@code factory} makes when a container calls it at startup. */
  public AbstractValue obtain(MethodSymbol factory, State state) {

    SymbolicInputs inputs = interpreter.symbolicInputs();
    AbstractValue self =
        factory.declaration().isStatic()
            ? new AbstractValue.Null()
            : inputs.singleton(factory.owner(), state);
    Frame frame =
        Frame.root(factory.owner(), Optional.of(factory), self).inScope(new Frame.Startup());
    return interpreter
        .methodRuns()
        .runBody(
            factory,
            inputs.parameters(factory, state, frame),
            new ExecutionContext(state, frame, Exits.uncaught()));
  }

  /** Gives a static field the value that it has once its class is loaded. */
  public void initialize(TypeSymbol.FieldSymbol field, State state) {
    Frame frame = frameIn(field.owner(), Optional.empty(), List.of());
    interpreter.staticFields().read(field, new ExecutionContext(state, frame, Exits.uncaught()));
  }

  /** The method around the function is not run, so its variables are known by their types only. */
  public static AbstractValue closure(
      Expression function, MethodSymbol method, List<Variable> locals, State state, Engine engine) {
    TypeSymbol owner = method.owner();
    AbstractValue self =
        method.declaration().isStatic() ? new AbstractValue.Null() : engine.singleton(owner, state);
    Frame startup = Frame.startup(owner, self);
    Map<String, AbstractValue> captured = new HashMap<>();
    List<AbstractValue> given = engine.parameters(method, state, startup);
    for (int index = 0; index < given.size(); index++) {
      captured.put(method.declaration().parameters().get(index).name(), given.get(index));
    }
    for (Variable local : locals) {
      captured.put(
          local.name(),
          local.type().isInferred()
              ? AbstractValue.opaque()
              : engine.materialise(AbstractValue.opaque(), owner.resolve(local.type()), state));
    }
    return state.reference(new HeapObject.Closure(function, captured, self, owner));
  }
}

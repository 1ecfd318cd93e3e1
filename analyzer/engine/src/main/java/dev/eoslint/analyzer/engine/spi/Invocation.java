package dev.eoslint.analyzer.engine.spi;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A call of a library method or constructor as a library model receives it: the evaluated receiver
 * and arguments, the abstract state, and access to the interpreter.
 *
 * @param site the call expression
 * @param type the type of the receiver, the type before the dot of a static call, or the created
 *     type; absent when it is unknown
 * @param receiver the object that it is called on; absent for static calls and constructors
 * @param method the name of the method, {@code <init>} for constructors
 * @param arguments the arguments in order
 * @param state the state, which the call may change
 * @param frame where the call stands
 * @param engine what the call may ask of the engine
 */
public record Invocation(
    Site site,
    Optional<JavaType> type,
    Optional<AbstractValue> receiver,
    String method,
    List<AbstractValue> arguments,
    State state,
    Frame frame,
    Engine engine) {

  /** Copies the arguments. */
  public Invocation {
    arguments = List.copyOf(arguments);
  }

  /** Returns the qualified name of the type; the empty text when it is unknown. */
  public String typeName() {
    return type.isPresent() ? type.get().name() : "";
  }

  /** Returns whether the method belongs to the type called {@code qualifiedName}. */
  public boolean isOn(String qualifiedName) {
    return type.isPresent() && type.get().is(qualifiedName);
  }

  /** Returns whether this calls {@code qualifiedName.methodName}. */
  public boolean calls(String qualifiedName, String methodName) {
    return method.equals(methodName) && isOn(qualifiedName);
  }

  /** Returns whether this creates an object of {@code qualifiedName}. */
  public boolean creates(String qualifiedName) {
    return calls(qualifiedName, "<init>");
  }

  /** Returns the same call in another state. */
  public Invocation with(State other) {
    return new Invocation(site, type, receiver, method, arguments, other, frame, engine);
  }

  /** Returns the argument at {@code index}. */
  public Optional<AbstractValue> argument(int index) {
    return index >= 0 && index < arguments.size()
        ? Optional.of(arguments.get(index))
        : Optional.empty();
  }

  /** Returns the argument at {@code index}, or an unknown value if there is none. */
  public AbstractValue argumentOrOpaque(int index) {
    return argument(index).orElseGet(AbstractValue::opaque);
  }

  /** Returns the object that an argument refers to, if it is one object of this form. */
  public <T extends HeapObject> Optional<T> argumentAs(int index, Class<T> form) {
    return argument(index).flatMap(value -> state.object(value, form));
  }

  public Optional<AbstractValue> lastArgument() {
    return argument(arguments.size() - 1);
  }

  /** Returns the ids of the objects that the receiver can refer to. */
  public List<Integer> receivers() {
    return receiver.map(AbstractValue::references).orElseGet(List::of);
  }

  /** Returns an attribute of the library object that the receiver refers to. */
  public Optional<AbstractValue> receiverAttribute(String name) {
    return receiver.flatMap(value -> state.attribute(value, name));
  }

  /** Returns a new object of the library class {@code className}, which this call creates. */
  public AbstractValue.Reference newObject(
      String className, Map<String, AbstractValue> attributes) {
    return state.reference(
        new HeapObject.LibraryObject(
            JavaType.library(className), Optional.of(site), new TreeMap<>(attributes)));
  }

  /** Runs a function that this call was given, as {@link Engine#run} does. */
  @CanIgnoreReturnValue
  public AbstractValue run(
      AbstractValue function, List<AbstractValue> given, Engine.Timing timing) {
    return engine.run(function, given, state, frame, timing);
  }

  /** Returns the ids of the objects that the arguments can refer to. */
  public List<Integer> givenObjects() {
    return AbstractValue.referencesOf(arguments);
  }

  /**
   * Evaluates an expression that is written in {@code owner}, such as the value of an annotation.
   */
  public AbstractValue evaluate(Expression expression, TypeSymbol owner) {
    return engine.evaluate(expression, owner, state, frame);
  }

  /**
   * Returns {@link #derivedResult} as {@link Engine#materialise} makes it of {@code resultType}.
   */
  public AbstractValue materialised(JavaType resultType) {
    return engine.materialise(derivedResult(), resultType, state);
  }

  /** Returns the object that the receiver refers to, if it is one object of this form. */
  public <T extends HeapObject> Optional<T> receiverAs(Class<T> form) {
    return receiver.flatMap(value -> state.object(value, form));
  }

  /** Returns a result of which nothing is known but what flows into it. */
  public AbstractValue derivedResult() {
    Set<Integer> sources = new TreeSet<>(AbstractValue.union(arguments));
    receiver.ifPresent(value -> sources.addAll(value.sources()));
    return AbstractValue.derivedFrom(sources);
  }

  /** Returns {@link #derivedResult} as a value of a known type. */
  public AbstractValue derivedResult(JavaType resultType) {
    return new AbstractValue.Opaque(Optional.of(resultType), derivedResult().sources());
  }
}

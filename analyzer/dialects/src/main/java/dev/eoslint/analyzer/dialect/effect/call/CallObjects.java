package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a library call is given, and the code among it that runs. */
public final class CallObjects {

  private static final Set<String> KEY_HOLDERS =
      Set.of(
          "org.springframework.jdbc.support.KeyHolder",
          "org.springframework.jdbc.support.GeneratedKeyHolder");

  private final Invocation invocation;
  private final Set<AbstractValue> closuresRun = new HashSet<>();

  public CallObjects(Invocation invocation) {
    this.invocation = invocation;
  }

  public Invocation invocation() {
    return invocation;
  }

  /** Returns the argument that {@code step} names at the place {@code operand}. */
  public Optional<AbstractValue> argument(RowStep step, int operand) {
    return operand < step.operands().size()
        ? invocation.argument(step.operands().get(operand).index())
        : Optional.empty();
  }

  /** Returns the arguments that {@code step} names. */
  public List<AbstractValue> arguments(RowStep step) {
    return step.operands().stream()
        .flatMap(operand -> invocation.argument(operand.index()).stream())
        .toList();
  }

  /** Returns a value that a catalogue or a name gives. */
  public static AbstractValue constant(String text) {
    return AbstractValue.of(Value.known(text));
  }

  /** Returns what was said of the object that {@code value} is, if it is one. */
  public Optional<Draft> draftOf(AbstractValue value) {
    return invocation
        .state()
        .object(value, LibraryObject.class)
        .filter(object -> !KEY_HOLDERS.contains(object.type().name()))
        .map(Draft::of);
  }

  public Optional<ConfigMap> mapOf(AbstractValue value) {
    return invocation.state().object(value, ConfigMap.class);
  }

  /** Returns the elements of {@code value}, if it is a list. */
  public Optional<List<AbstractValue>> elementsOf(AbstractValue value) {
    return invocation.state().object(value, Sequence.class).map(Sequence::elements);
  }

  /** Returns the qualified name of the type of {@code value}, if it is known. */
  public Optional<String> typeOf(AbstractValue value) {
    State state = invocation.state();
    return value
        .typeIfOpaque()
        .or(() -> state.object(value, LibraryObject.class).map(LibraryObject::type))
        .map(JavaType::name)
        .or(() -> state.object(value, Instance.class).map(it -> it.type().qualifiedName()));
  }

  /** Returns whether {@code value} takes the key that a database makes. */
  public boolean isKeyHolder(AbstractValue value) {
    return typeOf(value).filter(KEY_HOLDERS::contains).isPresent();
  }

  public boolean isClosure(AbstractValue value) {
    return invocation.state().object(value, Closure.class).isPresent();
  }

  public boolean isGivenClosure() {
    return invocation.arguments().stream().anyMatch(this::isClosure);
  }

  /** Returns a new object of the library type {@code type} of which {@code draft} tells. */
  public AbstractValue created(String type, Draft draft) {
    Draft own = Draft.empty();
    own.add(draft);
    if (invocation.frame().isStartup()) {
      own.mark(Draft.Mark.LASTING);
    }
    return invocation.newObject(type, own.attributes());
  }

  /** Returns a new object of the library type {@code type} of which nothing has been said. */
  public AbstractValue emptyObject(String type) {
    return invocation.newObject(type, Map.of());
  }

  /** Lets the receiver remember what {@code draft} tells. */
  public void storeInReceiver(Draft draft) {
    Optional<LibraryObject> old = invocation.receiverAs(LibraryObject.class);
    if (old.isPresent()) {
      LibraryObject changed =
          new LibraryObject(old.get().type(), old.get().creation(), draft.attributes());
      invocation.receivers().forEach(id -> invocation.state().update(id, changed));
    }
  }

  /** Runs {@code closure} in place and returns what it returns. */
  public AbstractValue run(AbstractValue closure, AbstractValue argument) {
    return run(closure, List.of(argument), Timing.IN_PLACE);
  }

  /** Runs {@code closure} in place on a new object of the type {@code parameterType}. */
  public AbstractValue runOnNew(AbstractValue closure, String parameterType) {
    return run(closure, emptyObject(parameterType));
  }

  /** Runs the closures and anonymous classes that no step has run. */
  public void runOthers(Timing timing) {
    for (AbstractValue argument : invocation.arguments()) {
      boolean anonymous =
          invocation
              .state()
              .object(argument, Instance.class)
              .filter(Instance::isAnonymous)
              .isPresent();
      if ((anonymous || isClosure(argument)) && !closuresRun.contains(argument)) {
        run(argument, List.of(), timing);
      }
    }
  }

  /** Runs {@code closure}, which {@link #runOthers} then leaves out. */
  public AbstractValue run(AbstractValue closure, List<AbstractValue> arguments, Timing timing) {
    closuresRun.add(closure);
    return invocation.run(closure, arguments, timing);
  }

  /** Adds an object or map with headers to a request. */
  public void addHeaders(AbstractValue headers, Draft draft) {
    Optional<ConfigMap> map = mapOf(headers);
    Optional<Draft> built = draftOf(headers);
    if (built.isPresent()) {
      draft.add(built.get());
    } else if (map.isPresent()) {
      map.get()
          .entries()
          .forEach((name, entry) -> {
            new RequestKeys(draft).dropHeader(name);
            draft.header(constant(name), entry.value(), entry.site());
          });
      if (!map.get().complete()) {
        draft.markUnseen();
      }
    } else if (headers.text().isEmpty() && !(headers instanceof AbstractValue.Null)) {
      draft.unknownHeaders(headers);
    }
  }

  /** Returns the value of a header, which some clients take as a list. */
  public AbstractValue headerValue(AbstractValue value) {
    return Sequences.fixed(value, invocation.state()).stream().findFirst().orElse(value);
  }

  /** Returns an unknown result of the type that {@code method} declares. */
  public static AbstractValue typed(MethodSymbol method, Invocation invocation) {
    return invocation.materialised(method.returnType());
  }

  /** Runs {@code closure} in place, in a database transaction that the call opens or joins. */
  public AbstractValue runInTransaction(AbstractValue closure, AbstractValue argument) {
    closuresRun.add(closure);
    Frame inside = TransactionBoundary.inDatabase(invocation.frame(), invocation.site());
    return invocation
        .engine()
        .run(closure, List.of(argument), invocation.state(), inside, Timing.IN_PLACE);
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.query.StaticAssignments;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapChange;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StaticHolders;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Interprets reads and writes of static fields, and initializes each on first use. Constants are
 * evaluated once and cached. Other static fields belong to the abstract state, where one heap
 * object holds those of each class.
 */
final class StaticFields {

  private static final String EXPOSED = "static fields exposed";

  private final Interpreter interpreter;
  private final Map<FieldSymbol, AbstractValue> constants = new HashMap<>();
  private final Deque<FieldSymbol> initialising = new ArrayDeque<>();
  private final Set<FieldSymbol> initialised = new HashSet<>();
  private final StaticAssignments assignments = new StaticAssignments();

  private final StaticSettings settings;

  StaticFields(Interpreter interpreter) {
    this.settings = new StaticSettings(interpreter);
    this.interpreter = interpreter;
  }

  /** Returns whether {@code field} is static, as those of interfaces always are. */
  static boolean isStatic(FieldSymbol field) {
    return field.declaration().isStatic() || isOfInterface(field);
  }

  private static boolean isOfInterface(FieldSymbol field) {
    return field.owner().isInterface();
  }

  /**
   * Returns the static fields of {@code type} that create a client for other classes, and that no
   * code has read so far.
   */
  List<FieldSymbol> unreadClients(TypeSymbol type) {
    return type.declaration().fields().stream()
        .filter(field -> field.initialiser().isPresent() && !field.modifiers().contains("private"))
        .map(field -> new FieldSymbol(type, field))
        .filter(field -> isStatic(field) && !initialised.contains(field))
        .filter(field ->
            interpreter.relevance().isClient(field.type())
                || field.type().arguments().stream().anyMatch(interpreter.relevance()::isClient))
        .toList();
  }

  AbstractValue read(FieldSymbol field, ExecutionContext at) {
    AbstractValue known = constants.get(field);
    if (known != null) {
      return known;
    }
    AbstractValue value =
        Scalars.seenAt(
            interpreter.fields().read(holder(field, at), field, at), field.declaration().site());
    if (interpreter.laterChanges().writes().isCounter(field)) {
      return interpreter.flowTracking().counter(field, value, at);
    }
    if (!(value instanceof AbstractValue.Scalar)) {
      doubtIfExposed(field, value, at.state());
      return mayBeReplaced(field, value, at) ? AbstractValue.ofType(field.type()) : value;
    } else if (field.declaration().isFinal() || isOfInterface(field)) {
      constants.put(field, value);
      return value;
    }
    return (assignments.mayBeReassigned(field)
                && !settings.isSetByBean(field)
                && !interpreter.laterChanges().writes().isLazy(field)
                && !interpreter.laterChanges().writes().isSetOnce(field))
            || isReadBeforeItsBlock(field)
        ? AbstractValue.opaque()
        : value;
  }

  /** Settings and singletons that are made on first use are followed from there. */
  private boolean mayBeReplaced(FieldSymbol field, AbstractValue value, ExecutionContext at) {
    if (field.declaration().isFinal()
        || isOfInterface(field)
        || !interpreter.laterChanges().isReplaceable(field, value, at.state())) {
      return false;
    }
    JavaType type = field.type();
    boolean madeOnFirstUse =
        type.is("java.util.Properties")
            || type.is("java.util.Map")
            || (type.is("java.lang.String") && interpreter.laterChanges().isInLazyGetter(field, at))
            || type.symbol().filter(field.owner()::equals).isPresent();
    return !madeOnFirstUse
        && !at.frame().isStartup()
        && interpreter.relevance().isWatched(at)
        && interpreter.laterChanges().writes().isAssigned(field);
  }

  /** Fields get their values here when they are first read, and not in the order of the source. */
  private boolean isReadBeforeItsBlock(FieldSymbol field) {
    return initialising.stream()
        .filter(reader -> reader.owner().equals(field.owner()))
        .anyMatch(reader ->
            StaticAssignments.blocksUsing(field).stream()
                .anyMatch(block -> reader.declaration().site().compareTo(block.site()) < 0));
  }

  private AbstractValue initialValue(FieldSymbol field, ExecutionContext at) {
    initialised.add(field);
    initialising.push(field);
    try {
      return interpreter.construction().initialValue(field.declaration(), at);
    } finally {
      initialising.pop();
    }
  }

  /**
   * Says that code of {@code type} runs unseen, which can fill any static map, also one that was
   * not read so far.
   *
   * @return the object that holds the static fields of the type
   */
  static AbstractValue expose(TypeSymbol type, State state) {
    AbstractValue holder = StaticHolders.of(type, state);
    if (state.singleton(EXPOSED).isEmpty()) {
      holder.references().forEach(id -> state.rememberSingleton(EXPOSED, id));
    }
    return holder;
  }

  /** Defaults that a class fills as it loads stay as they are, unless some method changes them. */
  private void doubtIfExposed(FieldSymbol field, AbstractValue value, State state) {
    if (state.singleton(EXPOSED).isPresent()) {
      for (int id : value.references()) {
        state
            .object(id, ConfigMap.class)
            .filter(map ->
                (map.entries().isEmpty() && StaticAssignments.blocksUsing(field).isEmpty())
                    || FieldChanges.isHandedOn(field, method -> true)
                    || !field.declaration().isFinal()
                    || interpreter.laterChanges().writes().isMutated(field))
            .ifPresent(map -> state.update(id, map.incomplete()));
      }
    }
  }

  void write(FieldSymbol field, AbstractValue value, ExecutionContext at) {
    Escapes.share(value, at.state());
    interpreter.fields().assign(holder(field, at), field, value, at);
  }

  /** Returns the object that holds the static fields of a type, with {@code field} set. */
  private AbstractValue holder(FieldSymbol field, ExecutionContext at) {
    AbstractValue holder = StaticHolders.of(field.owner(), at.state());
    if (heldBy(holder, field.declaration().name(), at).isEmpty()) {
      initialise(field, holder, at);
    }
    return holder;
  }

  /** Returns what code did between two states, which must not change any more. */
  static HeapChange change(State before, State after) {
    return new HeapChange(before, after, id -> StaticHolders.isOne(id, after));
  }

  /** Runs what gives a value to one static field, and not all that loading the class would run. */
  private void initialise(FieldSymbol field, AbstractValue holder, ExecutionContext at) {
    String name = field.declaration().name();
    Locals caller = at.state().locals();
    at.state().enter(Map.of());
    Frame once =
        at.frame().within(field.owner(), new AbstractValue.Null()).inScope(new Frame.Startup());
    ExecutionContext inside = at.with(once).with(Exits.uncaught());
    Fields.write(holder, name, new AbstractValue.Null(), at.state());
    AbstractValue initial =
        field.declaration().initialiser().isPresent()
            ? initialValue(field, inside)
            : interpreter.typed(new AbstractValue.Null(), field.declaration().type(), inside);
    Fields.write(holder, name, initial, at.state());
    for (int id : initial.references()) {
      at.state()
          .object(id, ConfigMap.class)
          .filter(map ->
              !field.declaration().isFinal()
                  && StaticAssignments.isAssignedInOwnFile(field)
                  && !settings.isSetByBean(field))
          .ifPresent(map -> at.state().update(id, map.overwritten()));
    }
    for (Statement.Block block : StaticAssignments.blocksUsing(field)) {
      String started = "block at " + block.site();
      if (heldBy(holder, started, at).isEmpty()) {
        Fields.write(holder, started, AbstractValue.opaque(), at.state());
        interpreter.statements().execute(block, inside);
      }
    }
    settings.publish(field, at);
    at.state().restore(caller);
    heldBy(holder, name, at)
        .ifPresent(value -> {
          interpreter.laterChanges().forgetHeld(value, at.state());
          interpreter.laterChanges().forgetContent(field, value, at.state());
          interpreter.laterChanges().addLaterFunctions(field, value, holder, at.state());
        });
  }

  private static Optional<AbstractValue> heldBy(
      AbstractValue holder, String name, ExecutionContext at) {
    return at.state().object(holder, Instance.class).map(instance -> instance.fields().get(name));
  }
}

package dev.eoslint.analyzer.engine.state;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.IdMap;
import dev.eoslint.analyzer.engine.domain.LocalVariables;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.domain.SharedMap;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.engine.typestate.GuardedTypestates;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The abstract state at one point of a path: local variables, the heap, and the typestates of
 * objects.
 *
 * <p>A state is changed in place along a path, forked at a branch, and joined where paths meet.
 */
public final class State {

  private final AtomicInteger nextId;

  /** The ids of objects that are the same on each path that meets them. */
  private final Map<String, Integer> sharedIds;

  private final ExclusiveObjects exclusive;

  private LocalVariables variables;
  private ProtocolStates protocol;
  private IdMap<HeapObject> heap;
  private SharedMap<String, Integer> singletons;
  private boolean reachable = true;

  /** Creates an empty state. */
  public State() {
    nextId = new AtomicInteger(1);
    sharedIds = new HashMap<>();
    exclusive = new ExclusiveObjects();
    variables = LocalVariables.none();
    protocol = ProtocolStates.none();
    heap = IdMap.empty();
    singletons = SharedMap.empty();
  }

  private State(State original) {
    nextId = original.nextId;
    sharedIds = original.sharedIds;
    exclusive = original.exclusive;
    variables = original.variables.copy();
    protocol = original.protocol.copy();
    heap = original.heap;
    singletons = original.singletons.copy();
    reachable = original.reachable;
  }

  /** Returns an independent copy; object ids given out later differ between all copies. */
  public State fork() {
    return new State(this);
  }

  /** Takes over all that {@code other} holds. */
  public void become(State other) {
    variables = other.variables.copy();
    protocol = other.protocol.copy();
    heap = other.heap;
    singletons = other.singletons.copy();
    reachable = other.reachable;
  }

  /** Becomes the join of the reachable states in {@code ends}, between which a library chooses. */
  public void meet(List<State> ends) {
    List<State> reachable = ends.stream().filter(State::isReachable).toList();
    Witnesses.doubtDifferences(reachable);
    join(reachable).ifPresentOrElse(this::become, this::markUnreachable);
  }

  /** Returns the join of {@code states}; empty if there are none. */
  public static Optional<State> join(Collection<State> states) {
    return met(states, State::joinWith);
  }

  /**
   * Like {@link #join}, but first merges corresponding clients ({@link AllocationSiteMerge}) and
   * applies {@link GuardFlags}.
   */
  public static Optional<State> meeting(Collection<State> states) {
    return met(
        states,
        (joined, state) -> {
          State other = state.fork();
          AllocationSiteMerge.unite(joined, other);
          joined.exclusive.note(joined, other);
          GuardFlags.reconcile(joined, other);
          joined.joinWith(other);
        });
  }

  private static Optional<State> met(Collection<State> states, BiConsumer<State, State> join) {
    State joined = null;
    for (State state : states) {
      if (joined == null) {
        joined = state.fork();
      } else if (state != joined) {
        join.accept(joined, state);
      }
    }
    return Optional.ofNullable(joined);
  }

  /** Joins {@code other} into this state. */
  public void joinWith(State other) {
    protocol.add(other.protocol, new DistinguishingPredicates(this, other));
    protocol.keepCommonAssumptions(other.protocol, this::known, other::known);
    variables.joinWith(other.variables);
    heap = heap.join(other.heap, HeapObject::join);
    if (!singletons.isUnchangedFrom(other.singletons)) {
      other.singletons.view().forEach(singletons::putIfAbsent);
    }
    reachable = reachable || other.reachable;
  }

  /** Returns the value of {@code flag}, as this path assumes it or as values say it. */
  public Optional<Boolean> known(Flag flag) {
    return protocol
        .assumed(flag)
        .or(() -> Flags.valueOf(flag, variables.activation(), variables.view(), heap::get));
  }

  /** Says that the subject of {@code flag} is null, so no work that was begun on it is open. */
  public void assumeAbsent(Flag flag) {
    Flags.subject(flag, variables.activation(), variables.view(), heap::get)
        .filter(AbstractValue.Reference.class::isInstance)
        .flatMap(AbstractValue::onlyObject)
        .ifPresent(
            id -> changeStatuses(id, each -> each.isUnfinished() ? each.afterUnseenUse() : each));
  }

  /** Adds an object and returns its id. */
  public int allocate(HeapObject object) {
    int id = nextId.getAndIncrement();
    heap = heap.with(id, object);
    return id;
  }

  /**
   * Adds an object of which there is one, called {@code name}, and returns the reference to it. It
   * has the same id on all paths, whichever of them meets it first.
   */
  public AbstractValue.Reference shared(String name, HeapObject object) {
    int id = sharedIds.computeIfAbsent(name, key -> nextId.getAndIncrement());
    heap = heap.with(id, object);
    singletons.put(name, id);
    return new AbstractValue.Reference(id);
  }

  /** Adds an object and returns the reference to it. */
  public AbstractValue.Reference reference(HeapObject object) {
    return new AbstractValue.Reference(allocate(object));
  }

  /** Replaces the object {@code id}. */
  public void update(int id, HeapObject object) {
    heap = heap.with(id, object);
  }

  /** Returns the object {@code id}. */
  public Optional<HeapObject> object(int id) {
    return heap.get(id);
  }

  /** Returns the object {@code id}, if it is of this form. */
  public <T extends HeapObject> Optional<T> object(int id, Class<T> form) {
    HeapObject object = object(id).orElse(null);
    return form.isInstance(object) ? Optional.of(form.cast(object)) : Optional.empty();
  }

  /** Returns the object that {@code value} refers to, if it is one object of this form. */
  public <T extends HeapObject> Optional<T> object(AbstractValue value, Class<T> form) {
    return value instanceof AbstractValue.Reference reference
        ? object(reference.id(), form)
        : Optional.empty();
  }

  /** Returns all objects that {@code value} can refer to and that have this form. */
  public <T extends HeapObject> List<T> objects(AbstractValue value, Class<T> form) {
    if (!(value instanceof AbstractValue.Choice)) {
      Optional<T> only = object(value, form);
      return only.isPresent() ? List.of(only.get()) : List.of();
    }
    List<T> found = new ArrayList<>();
    for (int id : value.references()) {
      object(id, form).ifPresent(found::add);
    }
    return found;
  }

  /** Returns an attribute of the library object that {@code holder} refers to. */
  public Optional<AbstractValue> attribute(AbstractValue holder, String name) {
    return object(holder, HeapObject.LibraryObject.class).flatMap(object -> object.attribute(name));
  }

  public Optional<AbstractValue> attribute(int id, String name) {
    return object(id, HeapObject.LibraryObject.class).flatMap(object -> object.attribute(name));
  }

  /** Sets an attribute of the library objects that {@code holder} can refer to. */
  public void setAttribute(AbstractValue holder, String name, AbstractValue value) {
    holder.references().forEach(id -> setAttribute(id, name, value));
  }

  public void setAttribute(int id, String name, AbstractValue value) {
    object(id, HeapObject.LibraryObject.class)
        .ifPresent(object -> update(id, object.with(name, value)));
  }

  /** Returns whether {@code value} is a function or an object whose code is in the sources. */
  public boolean isCode(AbstractValue value) {
    return object(value, HeapObject.Closure.class).isPresent()
        || object(value, HeapObject.Instance.class).isPresent();
  }

  /** Returns where such a function or object is made. */
  public Optional<Site> creationOfCode(AbstractValue value) {
    return object(value, HeapObject.Closure.class)
        .map(closure -> closure.code().site())
        .or(() -> object(value, HeapObject.Instance.class).flatMap(HeapObject.Instance::creation));
  }

  /** Returns the class of an object, or else its declared type, if that is in the sources. */
  public Optional<TypeSymbol> projectTypeOf(AbstractValue value) {
    return objects(value, HeapObject.Instance.class).stream()
        .findFirst()
        .map(HeapObject.Instance::type)
        .or(() -> value.typeIfOpaque().flatMap(JavaType::symbol));
  }

  /** Returns a local variable. */
  public Optional<AbstractValue> variable(String name) {
    return variables.get(name);
  }

  /** Sets a local variable. */
  public void assign(String name, AbstractValue value) {
    variables.put(name, value);
    forgetFlag(localFlag(name));
  }

  /** Returns the names of the local variables. */
  public Set<String> variableNames() {
    return Set.copyOf(variables.view().keySet());
  }

  /** Says that all local variables but those called {@code names} are out of scope. */
  public void leaveScope(Set<String> names) {
    variables.keep(names);
  }

  /** Forgets a local variable. */
  public void remove(String name) {
    variables.remove(name);
    forgetFlag(localFlag(name));
  }

  /** Says that nothing is known any more of the value of a local variable, which is the same. */
  public void makeUnknown(String name, AbstractValue unknown) {
    variables.put(name, unknown);
  }

  /** Returns the local variables of the current call. */
  public Locals locals() {
    return variables.snapshot();
  }

  /** Starts another call with these local variables, which the caller leaves as they are. */
  public void enter(Map<String, AbstractValue> arguments) {
    variables.enter(arguments, nextId.getAndIncrement());
  }

  /** Goes back to an earlier call. */
  public void restore(Locals locals) {
    variables.restore(locals);
    protocol.forgetCallsAfter(locals.activation());
  }

  /**
   * Goes back to an earlier call, where what depended on the local variable {@code from} depends on
   * {@code to}.
   */
  public void restore(Locals locals, String from, String to) {
    protocol.moveFlag(localFlag(from), new Flag(locals.activation(), true, to), false);
    restore(locals);
  }

  /** Returns the flag that a local variable of the current call is. */
  public Flag localFlag(String name) {
    return new Flag(variables.activation(), true, name);
  }

  /** Returns the local variables by name, which may change later. */
  Map<String, AbstractValue> variables() {
    return variables.view();
  }

  /** Returns the local variables of the call around the current one. */
  Optional<Locals> caller() {
    return variables.caller();
  }

  /** Returns the objects that are not the same in {@code other}, by their ids. */
  Map<Integer, HeapObject> objectsBeside(State other) {
    Map<Integer, HeapObject> different = new LinkedHashMap<>();
    heap.forEachBeside(other.heap, different::put);
    return different;
  }

  /**
   * Takes over what a function, which has run on the fork {@code task}, has put into maps and
   * library objects.
   *
   * @param certain whether the function is known to have run when this path goes on
   */
  public void adoptSettings(State task, boolean certain) {
    task.objectsBeside(this)
        .forEach((id, changed) -> {
          Optional<HeapObject> own = object(id);
          if (own.isEmpty()) {
            update(id, changed);
          } else if (changed instanceof ConfigMap || changed instanceof HeapObject.LibraryObject) {
            update(id, certain ? changed : HeapObject.join(own.get(), changed));
          }
        });
  }

  /** Gives the object {@code id} the name {@code name}, under which no other one is used. */
  void rename(int id, int name) {
    variables.rename(id, name);
    heap = heap.replaceAll(object -> object.renamed(id, name));
    object(id).ifPresent(object -> update(name, object));
    protocol.rename(id, name);
  }

  /** Returns the typestates of objects, and the path condition. */
  public ProtocolStates protocol() {
    return protocol;
  }

  /** Returns the protocol states that the object {@code id} can be in. */
  public Set<Typestate> statuses(int id) {
    return protocol.of(id);
  }

  /** Returns the protocol states of one kind that the object {@code id} can be in. */
  public <T extends Typestate> List<T> statuses(int id, Class<T> kind) {
    return protocol.of(id, kind);
  }

  /** Returns the protocol states of one kind of all objects, the oldest object first. */
  public <T extends Typestate> List<T> allStatuses(Class<T> kind) {
    return protocol.all(kind);
  }

  /** Sets the one protocol state that the object {@code id} is in. */
  public void setStatus(int id, Typestate status) {
    protocol.set(id, GuardedTypestates.certain(status));
  }

  /**
   * Keeps a fact about the current path as a typestate, and returns an id that can label values.
   */
  @CanIgnoreReturnValue
  public int addFact(Typestate fact) {
    int id =
        allocate(
            new HeapObject.LibraryObject(
                JavaType.library("fact about the path"), Optional.empty(), Map.of()));
    setStatus(id, fact);
    return id;
  }

  /** Sets the protocol states that the object {@code id} can be in. */
  public void setStatuses(int id, Set<Typestate> possible) {
    protocol.set(id, GuardedTypestates.anyOf(possible));
  }

  /** Replaces each protocol state that the object {@code id} can be in. */
  public void changeStatuses(int id, UnaryOperator<Typestate> change) {
    protocol.change(id, change);
  }

  /**
   * Moves the object {@code id} on from each protocol state that it can be in.
   *
   * @param step the next protocol state; nothing when this way ends there
   * @return whether any way goes on; otherwise nothing is changed
   */
  public boolean moveStatuses(int id, Function<Typestate, Optional<Typestate>> step) {
    return protocol.move(id, step);
  }

  /** Replaces each protocol state that any object can be in. */
  public void changeAllStatuses(UnaryOperator<Typestate> change) {
    protocol.changeAll(change);
  }

  /** Says that the caller ignores {@code value}, which a call returned. */
  public void discard(AbstractValue value) {
    value.references().forEach(id -> changeStatuses(id, Typestate::whenDiscarded));
  }

  /** Returns the ids of all objects that have protocol states, in ascending order. */
  public Set<Integer> objectsWithStatus() {
    return protocol.ids();
  }

  /** Returns whether some object may be in a protocol state that something must still end. */
  public boolean isUnfinished() {
    return protocol.isUnfinished();
  }

  /**
   * Returns whether the typestate of some object, such as an open transaction, makes the code in a
   * frame watched: interpreted in full and never pruned.
   */
  public boolean watches(Frame frame) {
    return protocol.watches(frame);
  }

  /**
   * Splits off the paths on which the object {@code id} is in one of {@code some} protocol states,
   * if a flag distinguishes them. This state keeps the other paths.
   *
   * @return the state on those paths; empty, with no change, if no flag distinguishes them
   */
  public Optional<State> part(int id, Predicate<Typestate> some) {
    return protocol
        .telling(id, some)
        .map(flag -> {
          State parted = fork();
          parted.protocol.assume(flag.getKey(), flag.getValue());
          protocol.assume(flag.getKey(), !flag.getValue());
          return parted;
        });
  }

  /** Says that {@code flag} may have changed. */
  public void forgetFlag(Flag flag) {
    protocol.forget(flag);
  }

  /** Returns the id of the object that stands for the singleton called {@code name}. */
  public Optional<Integer> singleton(String name) {
    return singletons.get(name);
  }

  /** Remembers the object that stands for the singleton called {@code name}. */
  public void rememberSingleton(String name, int id) {
    singletons.put(name, id);
  }

  Map<String, Integer> singletons() {
    return singletons.view();
  }

  /** Returns whether an id means the same object in both states. */
  @SuppressWarnings("ReferenceEquality") // all states of an execution share one counter
  public boolean isOfSameExecution(State other) {
    return nextId == other.nextId;
  }

  /** Returns the ids of all objects, in ascending order. */
  public Set<Integer> objectIds() {
    return heap.ids();
  }

  /** Returns whether execution can come to this point. */
  public boolean isReachable() {
    return reachable;
  }

  /** Says that execution does not come to this point, because a call never returns normally. */
  public void markUnreachable() {
    reachable = false;
  }

  /** Returns the objects of this execution that no run has together. */
  ExclusiveObjects exclusive() {
    return exclusive;
  }

  /** Returns whether a variable, be it of a caller, or another object refers to the object. */
  public boolean isReferenced(int id) {
    return Referrers.in(this).hold(id);
  }
}

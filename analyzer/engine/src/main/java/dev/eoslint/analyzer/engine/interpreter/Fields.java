package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.domain.Term;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Flag;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Interprets reads and writes of the fields of objects in the abstract heap. A read gives an
 * unknown value if code that the interpreter has not run may have changed the field.
 */
record Fields(
    SymbolicInputs symbolicInputs,
    ExternalObjects obtainedObjects,
    FlowTracking flowTracking,
    MutableFields laterChanges) {

  /** Returns what {@code field} of the object that {@code owner} is holds. */
  AbstractValue read(AbstractValue owner, FieldSymbol field, ExecutionContext at) {
    String name = field.declaration().name();
    List<AbstractValue> values = new ArrayList<>();
    boolean stale = false;
    for (Instance instance : at.state().objects(owner, Instance.class)) {
      AbstractValue held =
          instance.fields().getOrDefault(keyOf(field, instance), AbstractValue.opaque());
      stale |= laterChanges.isStale(instance, field, held, at);
      values.add(held);
    }
    if (!values.isEmpty()) {
      // The owner is either a new object or data from elsewhere, as after a find-or-create.
      owner.alternatives().stream()
          .filter(each -> each instanceof AbstractValue.Opaque && !each.sources().isEmpty())
          .forEach(data -> values.add(readOpaque(data, name, at.state())));
    }
    AbstractValue value =
        values.isEmpty()
            ? readOpaque(owner, name, at.state())
            : Sequences.anyOf(values, at.state());
    if ((stale || value instanceof AbstractValue.Opaque)
        && owner.equals(at.frame().self())
        && laterChanges.writes().isCounter(field)) {
      return flowTracking.counter(field, value, at);
    }
    if (stale || (isPartlyUnknown(owner) && laterChanges.isReplaceable(field, value, at.state()))) {
      Escapes.share(value, at.state());
      return new AbstractValue.Opaque(
          Optional.of(typeOf(field, owner, at.state())), value.sources());
    }
    if (!(value instanceof AbstractValue.Opaque opaque)) {
      return Scalars.ofType(
          value,
          field.declaration().type().arrayDepth() > 0
              ? ""
              : field.declaration().type().simpleName());
    }
    JavaType type = typeOf(field, owner, at.state());
    AbstractValue materialised =
        obtainedObjects
            .field(owner, opaque, type, at.state())
            .<AbstractValue>map(at.state()::reference)
            .or(() -> supplierIn(field, value, at.state()))
            .orElseGet(() -> symbolicInputs.materialise(value, type, at.state()));
    update(owner, instance -> keyOf(field, instance), materialised, at.state());
    return values.isEmpty()
        ? materialised
        : flowTracking.unknownRead(field, materialised, at.state());
  }

  /** The fixed supplier of an object that was made out of view hands out one client too. */
  private Optional<AbstractValue> supplierIn(FieldSymbol field, AbstractValue value, State state) {
    return Optional.of(field)
        .filter(it -> !FixedSuppliers.valuesOf(it).isEmpty())
        .map(it ->
            symbolicInputs.materialise(
                AbstractValue.derivedFrom(value.sources()), FixedSuppliers.typeBehind(it), state))
        .filter(AbstractValue.Reference.class::isInstance)
        .map(client ->
            state.reference(
                new LibraryObject(
                    field.type(), Optional.empty(), Map.of(FixedSuppliers.VALUE, client))));
  }

  /** Returns the declared type of {@code field}, with the type arguments of its object's class. */
  static JavaType typeOf(FieldSymbol field, AbstractValue owner, State state) {
    JavaType written = field.type();
    return state
        .object(owner, Instance.class)
        .map(instance -> TypeArguments.seenFrom(instance.type(), field.owner(), written))
        .orElse(written);
  }

  /** Returns a field of an object that is not in the heap. */
  AbstractValue readOpaque(AbstractValue owner, String name, State state) {
    AbstractValue value =
        flowTracking.read(
            owner,
            name,
            AbstractValue.derivedFrom(owner.sources()).withTerm(Term.ofMember(owner, name)),
            state);
    return owner
        .typeIfOpaque()
        .flatMap(JavaType::symbol)
        .flatMap(type -> type.field(name))
        .map(field -> flowTracking.unknownRead(field, value, state))
        .orElse(value);
  }

  /** Stores {@code value} in the field {@code name} of the objects that {@code owner} can be. */
  static void write(AbstractValue owner, String name, AbstractValue value, State state) {
    write(owner, name, instance -> name, value, state);
  }

  static void write(AbstractValue owner, FieldSymbol field, AbstractValue value, State state) {
    write(owner, field.declaration().name(), instance -> keyOf(field, instance), value, state);
  }

  private static void write(
      AbstractValue owner,
      String name,
      Function<Instance, String> key,
      AbstractValue value,
      State state) {
    update(owner, key, value, state);
    owner.references().forEach(id -> state.forgetFlag(new Flag(id, false, name)));
  }

  /** Runs an assignment of the program. */
  void assign(AbstractValue owner, FieldSymbol field, AbstractValue value, ExecutionContext at) {

    Escapes.storedIn(owner, value, at.state());
    if (owner instanceof AbstractValue.Choice) {
      Escapes.share(value, at.state());
    }
    write(owner, field, value, at.state());
    GetterInvalidation.forget(field, at);
  }

  /** A field that a subclass hides is kept apart from the one that hides it. */
  private static String keyOf(FieldSymbol field, Instance object) {
    String name = field.declaration().name();
    return object
            .type()
            .field(name)
            .filter(nearest ->
                !nearest.equals(field) && object.type().lineage().contains(field.owner()))
            .isPresent()
        ? field.owner().qualifiedName() + " " + name
        : name;
  }

  private static boolean isPartlyUnknown(AbstractValue owner) {
    return owner instanceof AbstractValue.Choice
        && owner.alternatives().stream().anyMatch(AbstractValue.Opaque.class::isInstance);
  }

  private static void update(
      AbstractValue owner, Function<Instance, String> key, AbstractValue value, State state) {
    List<Integer> ids = owner.references();
    for (int id : ids) {
      state
          .object(id, Instance.class)
          .ifPresent(instance -> {
            Instance written = instance.with(key.apply(instance), value);
            state.update(
                id,
                ids.size() == 1 && !isPartlyUnknown(owner)
                    ? written
                    : HeapObject.join(instance, written));
          });
    }
  }
}

package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.query.FieldWrites;
import dev.eoslint.analyzer.engine.query.LazyGetters;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sharing;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes the fields of long-lived objects unknown if methods can change them after construction. A
 * listener may run after any number of other calls, so it cannot rely on the initial value of
 * {@code private int failures = 0;}. Fields that hold clients, and lazily initialized fields, stay
 * tracked.
 */
final class MutableFields {

  private static final Set<String> FILLED_LATER = Set.of("String", "Map", "Properties", "Optional");

  private final FieldChanges fieldChanges;
  private final FieldWrites writes;
  private final Relevance relevance;
  private final List<LibrarySemantics> semantics;
  private final Map<TypeSymbol, Boolean> holdsClient = new HashMap<>();

  MutableFields(
      FieldChanges fieldChanges,
      FieldWrites writes,
      Relevance relevance,
      List<LibrarySemantics> semantics) {
    this.fieldChanges = fieldChanges;
    this.writes = writes;
    this.relevance = relevance;
    this.semantics = semantics;
  }

  FieldWrites writes() {
    return writes;
  }

  /** Who calls the setters of an object. */
  enum Setters {
    /** A framework does so with the configuration, so that initial values are defaults. */
    BINDER,
    /** Only the code of the project, since the object is a bean and no data. */
    PROJECT,
    /** Also a deserializer or an unseen caller. */
    ANYONE
  }

  /** Forgets the constructed values of the fields that some method of {@code type} changes. */
  void forget(TypeSymbol type, AbstractValue self, State state, Setters setters) {
    for (FieldSymbol field : fields(type)) {
      state
          .object(self, Instance.class)
          .map(instance -> instance.fields().get(field.declaration().name()))
          .filter(value -> !(setters == Setters.BINDER && isDefault(value, state)))
          .filter(value -> !(setters == Setters.PROJECT && keepsInjected(field, value)))
          .ifPresent(value -> forget(field, value, self, state));
    }
    Escapes.share(self, state);
  }

  /** A setter that nothing calls, such as one of Lombok's, changes nothing. */
  private boolean keepsInjected(FieldSymbol field, AbstractValue value) {
    Variable declared = field.declaration();
    return value instanceof AbstractValue.Scalar
        && (declared.initialiser().isEmpty()
            ? !isUnsetFlag(field, value)
            : !declared.annotations().isEmpty())
        && writes.isAssigned(field)
        && !writes.isAssignedInUse(field);
  }

  /** A flag that its class never sets is there for other code or a deserializer to set. */
  private static boolean isUnsetFlag(FieldSymbol field, AbstractValue value) {
    return value.equals(AbstractValue.known("false", field.declaration().site()));
  }

  /** A binder fills the object in {@code Reader reader = new Reader()}, and does not replace it. */
  private static boolean isDefault(AbstractValue value, State state) {
    return value instanceof AbstractValue.Scalar || state.object(value, Instance.class).isPresent();
  }

  /**
   * Forgets what earlier records may have changed in a long-lived object that {@code value} is or
   * holds.
   */
  void forgetHeld(AbstractValue value, State state) {
    for (int id : Sources.reachable(value, state)) {
      AbstractValue object = new AbstractValue.Reference(id);
      state
          .object(id, Instance.class)
          .filter(held -> held.isCreated() && held.sharing() == Sharing.NONE)
          .ifPresent(held ->
              fields(held.type())
                  .forEach(field -> {
                    AbstractValue own =
                        held.fields()
                            .getOrDefault(field.declaration().name(), AbstractValue.opaque());
                    forgetContent(field, own, state);
                    addLaterFunctions(field, own, object, state);
                    if (keepsProtocolFlags(held.type())
                        && isReplaceable(field, own, state)
                        && !writes.isLazy(field)
                        && writes.isAssignedInUse(field)) {
                      Fields.write(object, field, AbstractValue.derivedFrom(own.sources()), state);
                    }
                  }));
    }
    Escapes.share(value, state);
  }

  /**
   * Runs a lazy getter. What it makes for a long-lived object may have been made, and changed, by
   * an earlier call.
   */
  <T> T runLazyGetter(MethodSymbol getter, AbstractValue self, State state, Supplier<T> body) {
    List<FieldSymbol> unset =
        LazyGetters.fieldsSetBy(getter).stream()
            .filter(field ->
                sharedValue(self, field, state)
                    .filter(AbstractValue.Null.class::isInstance)
                    .isPresent())
            .toList();
    T result = body.get();
    for (FieldSymbol field : unset) {
      sharedValue(self, field, state).ifPresent(value -> forget(field, value, self, state));
    }
    return result;
  }

  boolean isInLazyGetter(FieldSymbol field, ExecutionContext at) {
    return writes.isLazy(field)
        && at.frame().entered().stream()
            .anyMatch(
                method -> method.owner().equals(field.owner()) && writes.isLazyGetter(method));
  }

  /**
   * Returns whether {@code operand} is a field that its lazy getter has set. Its value is then not
   * {@code null}, even if nothing else is known of it.
   */
  boolean isSetLazily(Expression operand, AbstractValue value, ExecutionContext at) {
    return (value instanceof AbstractValue.Opaque || value instanceof AbstractValue.Scalar)
        && at.frame().method().filter(writes::isLazyGetter).isPresent()
        && at.state()
            .object(at.frame().self(), Instance.class)
            .filter(self -> !self.isHandedOut())
            .isPresent()
        && Syntax.typed(operand, at.frame())
            .ownField()
            .filter(field -> !field.declaration().isStatic() && writes.isLazy(field))
            .isPresent();
  }

  private static Optional<AbstractValue> sharedValue(
      AbstractValue owner, FieldSymbol field, State state) {
    return state
        .object(owner, Instance.class)
        .filter(instance -> instance.sharing() != Sharing.NONE)
        .map(instance -> instance.fields().get(field.declaration().name()));
  }

  /** A field that starts with a function may hold any that an earlier record has put there. */
  void addLaterFunctions(FieldSymbol field, AbstractValue value, AbstractValue owner, State state) {
    if (state.object(value, Closure.class).isPresent()
        && writes.isAssignedInUse(field)
        && !writes.isLazy(field)) {
      Stream<AbstractValue> later =
          writes.laterValues(field).stream()
              .map(written ->
                  written
                      .filter(code -> code.isFunction())
                      .<AbstractValue>map(code ->
                          state.reference(new Closure(code, Map.of(), owner, field.owner())))
                      .orElseGet(() ->
                          written.orElse(null) instanceof Expression.Literal
                              ? new AbstractValue.Null()
                              : AbstractValue.ofType(field.type())));
      Fields.write(
          owner,
          field,
          Sequences.anyOf(Stream.concat(Stream.of(value), later).toList(), state),
          state);
    }
  }

  /** {@code Properties} are filled at start-up, wherever the code for that stands. */
  void forgetContent(FieldSymbol field, AbstractValue value, State state) {
    if (state.objects(value, HeapObject.class).stream()
            .anyMatch(each ->
                each instanceof Sequence
                    || each instanceof ConfigMap
                    || (each instanceof LibraryObject library
                        && library.type().name().startsWith("java.lang.")))
        && !field.declaration().type().simpleName().equals("Properties")
        && (state.objects(value, HeapObject.class).stream()
                .allMatch(each -> Sources.parts(each).isEmpty() && each instanceof ConfigMap)
            || writes.isMutated(field)
            || (writes.isLazy(field) && !state.objects(value, Sequence.class).isEmpty()))) {
      Escapes.escape(value, state);
    }
  }

  /**
   * Returns whether {@code value}, which was last seen in a field of {@code owner}, may have been
   * replaced unseen.
   */
  boolean isStale(Instance owner, FieldSymbol field, AbstractValue value, ExecutionContext at) {
    if (owner.sharing() == Sharing.NONE
        || FieldWrites.isFinal(field)
        || !isReplaceable(field, value, at.state())) {
      return false;
    } else if (writes.isLazy(field)) {
      // Only the getter may take this call for the first one.
      return (value instanceof AbstractValue.Null || value.isKnown(false))
          && !isInLazyGetter(field, at);
    } else if (!relevance.isWatched(at) || keepsProtocolFlags(owner.type())) {
      return false;
    }
    // The initial text of a field that a library fills is taken for its default.
    return (owner.sharing() == Sharing.EXPOSED
            && ScalarType.of(value) != ScalarType.TEXT
            && Constants.are(value, at.state()))
        || writes.isAssignedInUse(field);
  }

  /**
   * The flags beside a client tell how far its transaction has come, so they are followed exactly
   * within one execution.
   */
  private boolean keepsProtocolFlags(TypeSymbol type) {
    return holdsClient.computeIfAbsent(
        type, first -> fields(type).stream().anyMatch(this::isForClient));
  }

  private boolean isForClient(FieldSymbol field) {
    JavaType type = field.type();
    return Stream.concat(Stream.of(type), type.arguments().stream())
        .anyMatch(each ->
            semantics.stream().anyMatch(library -> library.statusFromOutside(each).isPresent()));
  }

  /**
   * A client, and what leads to one, is followed from where it is made, even if that happens on
   * first use.
   */
  boolean isReplaceable(FieldSymbol field, AbstractValue value, State state) {
    if (value instanceof AbstractValue.Opaque
        || !value.alternatives().stream()
            .allMatch(each ->
                Constants.are(each, state)
                    || state
                        .object(each, Instance.class)
                        .filter(object ->
                            object.isCreated()
                                && !object.type().isLocal()
                                && !leadsToClient(object.type()))
                        .isPresent())) {
      return false;
    }
    JavaType type = field.type();
    return !relevance.isClient(type)
        && !isForClient(field)
        && (Constants.isOfEnum(value, state)
            || type.symbol().filter(this::leadsToClient).isEmpty());
  }

  /** Methods are matched by their names, so a class of plain data could seem to lead to one. */
  private boolean leadsToClient(TypeSymbol type) {
    return !isPlainData(type) && type.allMethods().anyMatch(relevance::leadsToClient);
  }

  private void forget(FieldSymbol field, AbstractValue value, AbstractValue self, State state) {
    forgetHeld(value, state);
    forgetContent(field, value, state);

    addLaterFunctions(field, value, self, state);
    if (state.objects(value, ConfigMap.class).stream().anyMatch(map -> mayChange(field, map))) {
      value.references().forEach(id -> overwrite(id, field, state));
    }
    if (writes.isLazy(field)) {
      return;
    }
    boolean replaceable =
        value instanceof AbstractValue.Scalar
            || isReplaceable(field, value, state)
            || (value instanceof AbstractValue.Null
                && FILLED_LATER.contains(field.declaration().type().simpleName()))
            || isPlainLibraryObject(value, state);
    if (isUnsetFlag(field, value)
        || (replaceable
            && (writes.isAssigned(field)
                || (ScalarType.of(value) != ScalarType.TEXT
                    && Constants.are(value, state)
                    && dependsOnConstructor(field, self, state))))) {
      Fields.write(
          self, field.declaration().name(), AbstractValue.derivedFrom(value.sources()), state);
    }
  }

  /**
   * One object stands for all data of its class that comes from outside, whichever constructor has
   * made it. Its texts are kept, as the defaults of ids and topics.
   */
  private static boolean dependsOnConstructor(FieldSymbol field, AbstractValue self, State state) {
    return field.declaration().initialiser().isEmpty()
        && field.declaration().annotations().isEmpty()
        && state.objects(self, Instance.class).stream().noneMatch(Instance::isCreated)
        && field.owner().declaration().methods().stream().filter(Method::isConstructor).count() > 1
        && field.owner().declaration().annotations().isEmpty()
        && isPlainData(field.owner());
  }

  /** A map that construction leaves empty is there for a getter's caller or a subclass to fill. */
  private boolean mayChange(FieldSymbol field, ConfigMap map) {
    return map.entries().isEmpty()
        || (writes.isLazy(field)
            ? writes.isMutated(field)
            : fieldChanges.isFilledLater(field) || fieldChanges.isAssignedLater(field));
  }

  private static List<FieldSymbol> fields(TypeSymbol type) {
    return type.lineage().stream()
        .flatMap(each -> FieldChanges.instanceFields(each).stream())
        .toList();
  }

  private void overwrite(int id, FieldSymbol field, State state) {
    LaterPuts puts = new LaterPuts(fieldChanges, semantics);
    state
        .object(id, ConfigMap.class)
        .map(map -> writes.isLazy(field) ? map.overwritten() : puts.appliedTo(map, field))
        .ifPresent(map -> state.update(id, map));
  }

  /** An object of a library that need not be told apart from others. */
  private boolean isPlainLibraryObject(AbstractValue value, State state) {
    return state
        .object(value, LibraryObject.class)
        .filter(object ->
            semantics.stream().noneMatch(each -> each.symbolic(object.type()).isPresent()))
        .isPresent();
  }

  /** Until code runs on another thread, the methods of its object can change any flag or state. */
  void forgetFlags(AbstractValue object, State state) {
    for (Instance instance : state.objects(object, Instance.class)) {
      for (FieldSymbol field : fields(instance.type())) {
        String name = field.declaration().name();
        AbstractValue value = instance.fields().getOrDefault(name, AbstractValue.opaque());
        boolean flag =
            field.declaration().type().name().equals("boolean")
                && value instanceof AbstractValue.Scalar;
        if ((flag || Constants.isOfEnum(value, state)) && fieldChanges.isAssignedLater(field)) {
          Fields.write(object, name, AbstractValue.opaque(), state);
        }
      }
    }
  }

  private static boolean isPlainData(TypeSymbol type) {
    return !fields(type).isEmpty()
        && fields(type).stream()
            .map(field -> field.type())
            .allMatch(held ->
                held.symbol()
                    .map(own ->
                        own.equals(type) || own.declaration().kind() == TypeDeclaration.Kind.ENUM)
                    .orElseGet(() ->
                        held.is("boolean")
                            || ScalarType.of(held.simpleName()) != ScalarType.UNSTATED));
  }
}

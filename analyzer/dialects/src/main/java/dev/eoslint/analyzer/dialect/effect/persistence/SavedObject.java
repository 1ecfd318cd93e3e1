package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The object that a call saves, as it is at that call: where it comes from, and what it holds. */
final class SavedObject {

  /** Marks an object that this run has saved. No field of Java has such a name. */
  private static final String SAVED = "saved before";

  private static final String SAVED_OUTSIDE_TRY = "saved outside a try";

  private final AbstractValue entity;
  private final Optional<TypeSymbol> type;
  private final EntityMapping mapping;
  private final Invocation invocation;
  private final List<Instance> instances;

  SavedObject(
      AbstractValue entity,
      Optional<TypeSymbol> type,
      EntityMapping mapping,
      Invocation invocation) {
    this.entity = entity;
    this.type = type;
    this.mapping = mapping;
    this.invocation = invocation;
    this.instances = afterCallbacks().objects(entity, Instance.class);
  }

  /** Returns the objects on the heap that it may be, after their {@code @PrePersist} callbacks. */
  List<Instance> instances() {
    return instances;
  }

  Optional<TypeSymbol> type() {
    return type;
  }

  Optional<AbstractValue> valueOfColumn(String column) {
    if (!isCreatedHere()) {
      return Optional.empty();
    }
    return type.stream()
        .flatMap(own -> own.lineage().stream())
        .flatMap(TypeSymbol::declaredFields)
        .map(field -> field.declaration().name())
        .filter(field ->
            column.equals("id")
                ? mapping.identifierFields().equals(List.of(field))
                : WriteDetails.columnName(field).equals(column))
        .findFirst()
        .map(field -> valuesOf(field).findFirst().orElseGet(AbstractValue.Null::new));
  }

  /**
   * Returns whether this run has saved the object. A handler may run before a save in its {@code
   * try}.
   */
  boolean isSavedBefore() {
    String marker = invocation.frame().handlesException() ? SAVED_OUTSIDE_TRY : SAVED;
    return isCreatedHere()
        && !mapping.persistable()
        && instances.stream()
            .allMatch(
                each -> each.fields().getOrDefault(marker, AbstractValue.opaque()).isKnown(true));
  }

  /** Returns whether each new object has this property, with a value that a retry has too. */
  boolean isGivenAgain(String property) {
    return instances.stream()
        .allMatch(instance ->
            instance.fields().entrySet().stream()
                .filter(field -> field.getKey().equalsIgnoreCase(property))
                .map(field -> ValueOrigins.of(field.getValue(), invocation.state()))
                .anyMatch(value ->
                    !value.parts().isEmpty() && !value.isUntraced() && !value.changesOnRetry()));
  }

  List<String> keyFields() {
    return Stream.concat(
            mapping.identifierFields().stream(),
            mapping.uniqueKeys().stream().flatMap(List::stream))
        .toList();
  }

  /** Notes the save, and replaces a null id, so that code which requires the id stays reachable. */
  void assignIdentifier() {
    Optional<Instance> saved = invocation.state().object(entity, Instance.class);
    if (saved.isPresent()) {
      Map<String, AbstractValue> fields = new LinkedHashMap<>(saved.get().fields());
      mapping
          .identifierField()
          .filter(id ->
              fields.containsKey(id)
                  ? isUnset(fields.get(id))
                  : mapping.identifier() == EntityMapping.Identifier.GENERATED
                      && saved.get().isCreated())
          .ifPresent(id ->
              fields.put(
                  id,
                  new GeneratedId(simpleName(), EffectReporter.callOf(invocation) + "()." + id)
                      .create(invocation.state())));
      fields.put(SAVED, CallObjects.constant("true"));
      if (Syntax.methodAround(invocation.site(), invocation.frame()).stream()
          .flatMap(method -> Syntax.handlersAround(invocation.site(), method))
          .findAny()
          .isEmpty()) {
        fields.put(SAVED_OUTSIDE_TRY, CallObjects.constant("true"));
      }
      update(saved.get(), fields, invocation.state());
    }
  }

  private void update(Instance saved, Map<String, AbstractValue> fields, State state) {
    state.update(entity.references().get(0), new Instance(saved.type(), fields, saved.creation()));
  }

  /** Runs the {@code @PrePersist} callbacks, which may assign the id or a unique column. */
  private State afterCallbacks() {
    Optional<Instance> created = invocation.state().object(entity, Instance.class);
    if (mapping.prePersist().isEmpty() || created.isEmpty()) {
      return invocation.state();
    }
    State state = invocation.state().fork();
    // The heap leaves unassigned fields unknown, and callbacks test them for null.
    Map<String, AbstractValue> fields = new LinkedHashMap<>(created.get().fields());
    keyFields().forEach(field -> fields.putIfAbsent(field, new AbstractValue.Null()));
    update(created.get(), fields, state);
    for (MethodSymbol callback : mapping.prePersist()) {
      invocation
          .engine()
          .invoke(callback, entity, List.of(), state, invocation.frame(), invocation.site());
    }
    return state;
  }

  Store table() {
    return EntityMappings.storeOf(type.map(JavaType::of), Optional.empty());
  }

  /** Returns whether Hibernate or Spring Data fills a field with the time of the insert. */
  boolean isStamped(String name) {
    return type.flatMap(it -> it.field(name)).stream()
        .flatMap(field -> field.declaration().annotations().stream())
        .anyMatch(it -> Set.of("CreationTimestamp", "CreatedDate").contains(it.simpleName()));
  }

  /** Returns whether a version is {@code null}, or zero in a field that cannot be null. */
  boolean showsNew(String version) {
    boolean primitive =
        type.flatMap(own -> own.field(version))
            .filter(field -> Character.isLowerCase(field.type().simpleName().charAt(0)))
            .isPresent();
    return valuesOf(version)
        .allMatch(value -> primitive ? isUnset(value) : value instanceof AbstractValue.Null);
  }

  /** Returns the origins of its id, which is the record's unless the code sets it. */
  ValueOrigins identifier() {
    if (mapping.identifierFields().size() > 1) {
      return ValueOrigins.union(mapping.identifierFields().stream().map(this::partOfKey));
    }
    return (isCreatedHere() ? identifiers().findFirst() : replacedIdentifier())
        .map(id -> ValueOrigins.ofContent(id, invocation.state()))
        .orElse(ValueOrigins.of(Origin.RECORD));
  }

  /** Returns the origins of one of several fields that make up the key. */
  private ValueOrigins partOfKey(String field) {
    if (isCreatedHere() && isStamped(field)) {
      return ValueOrigins.generatedBy(field);
    }
    return (isCreatedHere()
            ? valuesOf(field).findFirst()
            : PlainObjects.replacement(entity, field, invocation.state()))
        .map(value -> ValueOrigins.of(value, invocation.state()))
        .orElse(ValueOrigins.of(isCreatedHere() ? Origin.UNKNOWN : Origin.RECORD));
  }

  private Optional<AbstractValue> replacedIdentifier() {
    return mapping
        .identifierField()
        .flatMap(id -> PlainObjects.replacement(entity, id, invocation.state()));
  }

  /** Returns whether a query may have returned it. A map or a stream can hide that origin. */
  boolean isLoaded() {
    Store table = table();
    return !Checks.among(entity.sources(), invocation.state()).isEmpty()
        || Checks.made(invocation.state()).stream().anyMatch(query -> query.store().is(table));
  }

  boolean isNew() {
    return isCreatedHere()
        ? identifiers().allMatch(SavedObject::isUnset)
        : replacedIdentifier().filter(AbstractValue.Null.class::isInstance).isPresent();
  }

  /** Returns whether an id is null or zero, which Spring Data takes for none. */
  static boolean isUnset(AbstractValue id) {
    return id instanceof AbstractValue.Null || id.text().filter("0"::equals).isPresent();
  }

  /** Returns whether this run creates it on every path, unlike find-or-create. */
  boolean isCreatedHere() {
    return !instances.isEmpty()
        && instances.size()
            == entity.alternatives().stream()
                .filter(each -> !(each instanceof AbstractValue.Null))
                .count()
        && instances.stream().allMatch(instance -> instance.creation().isPresent());
  }

  Stream<AbstractValue> identifiers() {
    return mapping.identifierFields().stream().flatMap(this::valuesOf);
  }

  Stream<AbstractValue> valuesOf(String field) {
    return instances.stream().flatMap(instance -> Stream.ofNullable(instance.fields().get(field)));
  }

  /**
   * Returns whether the object comes from the record as a whole, and may have brought its id along.
   */
  boolean mayBringIdentifier() {
    return instances.isEmpty()
        && ValueOrigins.of(entity, invocation.state()).isOfRecord()
        && mapping
            .identifierField()
            .flatMap(id -> type.flatMap(own -> own.field(id)))
            .filter(id -> !id.declaration().hasAnnotation("JsonIgnore"))
            .isPresent();
  }

  String simpleName() {
    return type.map(JavaType::of).map(JavaType::simpleName).orElse("");
  }

  String name() {
    return type.map(TypeSymbol::displayName).orElse("");
  }
}

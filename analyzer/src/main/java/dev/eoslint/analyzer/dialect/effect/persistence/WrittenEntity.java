package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An entity that a call saves, and what saving it again would do. */
final class WrittenEntity {

  private final AbstractValue entity;
  private final Optional<TypeSymbol> type;
  private final EntityMapping mapping;
  private final boolean persists;
  private final Invocation invocation;
  private final List<Instance> instances;

  /**
   * Inspects {@code entity} as it is at the call.
   *
   * @param declared the entity type of the repository, if one saves it
   * @param persists whether the call inserts it even if its row exists
   */
  WrittenEntity(
      AbstractValue entity,
      Optional<JavaType> declared,
      boolean persists,
      EntityMappings mappings,
      Invocation invocation) {
    this.entity = entity;
    this.persists = persists;
    this.invocation = invocation;
    this.type =
        invocation.state().projectTypeOf(entity).or(() -> declared.flatMap(JavaType::symbol));
    this.mapping = type.map(mappings::of).orElseGet(EntityMapping::unknown);
    this.instances = afterCallbacks().objects(entity, Instance.class);
  }

  Optional<JavaType> type() {
    return type.map(JavaType::of);
  }

  WriteDescription describe() {
    return switch (mapping.identifier()) {
      case UNKNOWN ->
          WriteDescription.unknown(
                  isLoaded() || DuplicateKeys.areCaught(invocation)
                      ? Basis.SEEMS_REPEATABLE
                      : Basis.UNKNOWN_ID)
              .guardedBy(earlierDeletes());
      case GENERATED -> underGeneratedIdentifier();
      case GIVEN_IF_MISSING ->
          isNew()
              ? adds("inserts a second object because '%s' gets a new id".formatted(name()))
              : underAssignedIdentifier();
      case ASSIGNED -> underAssignedIdentifier();
    };
  }

  Effect.Repetition repetition() {
    return WriteJudge.judge(describe()).repetition();
  }

  /** Returns whether saving it again fails. Merging an entity with an assigned id never does. */
  boolean rejectsDuplicate() {
    return switch (repetition()) {
      case ADDS_ANOTHER_EFFECT ->
          hasStableUniqueKey() || (mayViolateKey() && DuplicateKeys.areCaught(invocation));
      case ADDS_OR_FAILS -> true;
      case SAME_END_STATE -> false;
      default -> DuplicateKeys.areCaught(invocation);
    };
  }

  List<String> keyFields() {
    return Stream.concat(
            mapping.identifierField().stream(), mapping.uniqueKeys().stream().flatMap(List::stream))
        .toList();
  }

  /** Replaces a null id, so that code which requires the id after the save stays reachable. */
  void assignIdentifier() {
    Optional<Instance> saved = invocation.state().object(entity, Instance.class);
    if (saved.isPresent()) {
      Map<String, AbstractValue> fields = new LinkedHashMap<>(saved.get().fields());
      mapping
          .identifierField()
          .ifPresent(
              id ->
                  fields.computeIfPresent(
                      id, (name, old) -> isUnset(old) ? AbstractValue.opaque() : old));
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

  /** Describes an insert under an id that the store generates. */
  private WriteDescription adds(String what) {
    return withOtherKeys(WriteDescription.of(WriteOperation.INSERT, harm(what)));
  }

  private String harm(String what) {
    return "a retry " + what + (lacksKey() ? " and " + TableKeys.NO_KEY : "");
  }

  private List<IdempotencyEvidence> earlierDeletes() {
    return Replacements.evidence(
        EntityMappings.storeOf(type(), Optional.empty()), invocation.state());
  }

  private WriteDescription withOtherKeys(WriteDescription write) {
    List<IdempotencyEvidence> evidence = new ArrayList<>();
    if (hasStableUniqueKey()) {
      evidence.add(
          new IdempotencyEvidence(
              invocation.site(),
              "another column of the entity is unique",
              true,
              IdempotencyEvidence.Kind.UNIQUE_COLUMN));
    }
    DuplicateKeys.evidence(invocation).filter(caught -> mayViolateKey()).ifPresent(evidence::add);
    return write
        .guardedBy(evidence)
        .guardedBy(earlierDeletes())
        .basedOn(lacksKey() ? Basis.SCHEMA_WITHOUT_KEY : Basis.CODE);
  }

  /** Returns whether only a key that neither the mapping nor a schema shows could stop a copy. */
  boolean reliesOnUndeclaredKey() {
    return mapping.uniqueKeys().isEmpty()
        && !mapping.hasNoOtherKey()
        && repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT;
  }

  private boolean lacksKey() {
    return mapping.hasNoOtherKey() && mapping.uniqueKeys().isEmpty();
  }

  /** A retry gets past a constraint that includes a random value or a timestamp. */
  private boolean hasStableUniqueKey() {
    return !mapping.uniqueKeys().stream().allMatch(this::changes);
  }

  private boolean changes(List<String> key) {
    return key.stream()
            .flatMap(this::valuesOf)
            .anyMatch(value -> ValueOrigins.of(value, invocation.state()).changesOnRetry())
        || key.stream().anyMatch(this::isStamped);
  }

  /** Hibernate and Spring Data fill such a field with the time of the insert. */
  private boolean isStamped(String name) {
    return type.flatMap(it -> it.field(name)).stream()
        .flatMap(field -> field.declaration().annotations().stream())
        .anyMatch(it -> Set.of("CreationTimestamp", "CreatedDate").contains(it.simpleName()));
  }

  /** A handler for a violation is explained by the keys that are seen, if there are any. */
  private boolean mayViolateKey() {
    return mapping.uniqueKeys().isEmpty() ? !lacksKey() : hasStableUniqueKey();
  }

  /** Returns whether each key that could stop a copy has a value of unknown origin. */
  boolean hasUntracedKey() {
    List<List<String>> keys = new ArrayList<>(mapping.uniqueKeys());
    if (mapping.identifier() != EntityMapping.Identifier.GENERATED && !isNew()) {
      mapping.identifierField().ifPresent(id -> keys.add(List.of(id)));
    }
    keys.removeIf(this::changes);
    return !keys.isEmpty()
        && keys.stream().allMatch(key -> key.stream().anyMatch(this::isUntraced));
  }

  /** A column that is left null conflicts with no row. */
  private boolean isUntraced(String field) {
    return (isCreatedHere() && valuesOf(field).findAny().isEmpty())
        || valuesOf(field)
            .anyMatch(
                value ->
                    value.references().isEmpty()
                        && ValueOrigins.of(value, invocation.state()).isUntraced());
  }

  private WriteDescription underGeneratedIdentifier() {
    if (persists || isNew() || identifier().changesOnRetry()) {
      return adds("inserts a second row because '%s' has a generated id".formatted(name()));
    }
    return isFoundOrCreated() && hasStableUniqueKey()
        ? WriteDescription.set()
        : WriteDescription.unknown(
                isLoaded() || hasStableUniqueKey()
                    ? Basis.CODE
                    : isCreatedHere() ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_ID)
            .guardedBy(earlierDeletes());
  }

  /** A lookup by status may miss the row in a retry, and a key that is left null stops nothing. */
  private boolean isFoundOrCreated() {
    return Checks.among(entity.sources(), invocation.state()).stream()
            .anyMatch(query -> query.kind() == Check.Kind.LOOKUP)
        && mapping.uniqueKeys().stream()
            .anyMatch(
                key ->
                    key.stream()
                        .allMatch(
                            field -> valuesOf(field).anyMatch(it -> !it.sources().isEmpty())));
  }

  private WriteDescription underAssignedIdentifier() {
    WriteDescription write =
        WriteDescription.of(alwaysInserts() ? WriteOperation.INSERT : WriteOperation.UPSERT)
            .under(
                new WriteDescription.Key(
                    identifier(),
                    generator ->
                        harm(
                            "inserts a second row because the id of '%s' is '%s'"
                                .formatted(name(), generator))));
    return identifier().changesOnRetry()
        ? withOtherKeys(write)
        : write.guardedBy(DuplicateKeys.evidence(invocation));
  }

  /**
   * Spring Data persists an entity whose version is null, and so fails on the row of the first
   * attempt.
   */
  private boolean alwaysInserts() {
    return isCreatedHere() && (persists || mapping.alwaysNew());
  }

  /** An entity that the code does not create has the id of the record or row that it comes from. */
  private ValueOrigins identifier() {
    return (isCreatedHere() ? identifiers().findFirst() : replacedIdentifier())
        .map(id -> ValueOrigins.ofContent(id, invocation.state()))
        .orElse(ValueOrigins.of(Origin.RECORD));
  }

  private Optional<AbstractValue> replacedIdentifier() {
    return mapping
        .identifierField()
        .flatMap(id -> PlainObjects.replacement(entity, id, invocation.state()));
  }

  /** Saving what a query has returned updates its row. A map or a stream can hide that origin. */
  private boolean isLoaded() {
    Store table = EntityMappings.storeOf(type(), Optional.empty());
    return !Checks.among(entity.sources(), invocation.state()).isEmpty()
        || Checks.made(invocation.state()).stream().anyMatch(query -> query.store().is(table));
  }

  private boolean isNew() {
    return isCreatedHere()
        ? identifiers().allMatch(WrittenEntity::isUnset)
        : replacedIdentifier().filter(AbstractValue.Null.class::isInstance).isPresent();
  }

  /** Spring Data takes a primitive id of zero for none. */
  private static boolean isUnset(AbstractValue id) {
    return id instanceof AbstractValue.Null || id.text().filter("0"::equals).isPresent();
  }

  /** False for find-or-create, where a retry finds the row. */
  private boolean isCreatedHere() {
    return !instances.isEmpty()
        && instances.size()
            == entity.alternatives().stream()
                .filter(each -> !(each instanceof AbstractValue.Null))
                .count()
        && instances.stream().allMatch(instance -> instance.creation().isPresent());
  }

  private Stream<AbstractValue> identifiers() {
    return mapping.identifierField().stream().flatMap(this::valuesOf);
  }

  private Stream<AbstractValue> valuesOf(String field) {
    return instances.stream().flatMap(instance -> Stream.ofNullable(instance.fields().get(field)));
  }

  private String name() {
    return type.map(TypeSymbol::displayName).orElse("");
  }
}

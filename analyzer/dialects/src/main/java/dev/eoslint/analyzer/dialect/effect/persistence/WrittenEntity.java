package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements.Replacement;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.FinderName;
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

  /** Marks an object that this run has saved. No field of Java has such a name. */
  private static final String SAVED = "saved before";

  private static final String SAVED_OUTSIDE_TRY = "saved outside a try";

  private final AbstractValue entity;
  private final Optional<TypeSymbol> type;
  private final EntityMapping mapping;
  private final EntityMappings mappings;
  private final boolean persists;
  private final Invocation invocation;
  private final List<Instance> instances;

  /**
   * Inspects {@code entity} as it is at the call.
   *
   * @param declared the entity type of the repository, if one saves it
   * @param client the client that the repository or template belongs to
   * @param persists whether the call inserts it even if its row exists
   */
  WrittenEntity(
      AbstractValue entity,
      Optional<JavaType> declared,
      StoreClient client,
      boolean persists,
      EntityMappings mappings,
      Invocation invocation) {
    this.entity = entity;
    this.mappings = mappings;
    this.persists = persists;
    this.invocation = invocation;
    this.type =
        invocation.state().projectTypeOf(entity).or(() -> declared.flatMap(JavaType::symbol));
    this.mapping = type.map(own -> mappings.of(own, client)).orElseGet(EntityMapping::unknown);
    this.instances = afterCallbacks().objects(entity, Instance.class);
  }

  Optional<JavaType> type() {
    return type.map(JavaType::of);
  }

  WriteDescription describe() {
    if (!persists && isSavedBefore()) {
      // Whether a retry makes a second row is judged at the first save.
      return WriteDescription.set().basedOn(Basis.GIVEN_KEY);
    }
    WriteDescription write = byIdentifier();
    Optional<Replacement> replacement = replacement();
    if (replacement.isPresent()
        && (replacement.get().freesKeys() || otherKey() != SecondRun.OtherKey.STABLE)) {
      return write.guardedBy(List.of(replacement.get().evidence()));
    }
    return write
        .guardedBy(
            overtakenDelete()
                .map(
                    delete ->
                        new IdempotencyEvidence(
                            delete.evidence().site(),
                            "Hibernate inserts before it runs '%s'".formatted(delete.call()),
                            false,
                            IdempotencyEvidence.Kind.QUEUED_DELETE)))
        .meeting(mapping.client().conflict(otherKey(), invocation));
  }

  /** Returns what the model checker needs to know of the save. */
  WriteDetails details() {
    return overtakenDelete().isPresent()
        ? WriteDetails.NONE.overtakingDeletes()
        : WriteDetails.NONE;
  }

  /**
   * Returns the delete that would free a unique key, but that Hibernate only runs after the insert.
   */
  private Optional<Replacement> overtakenDelete() {
    return replacement()
        .filter(
            it ->
                it.removal() == Replacements.Removal.AT_FLUSH
                    && otherKey() == SecondRun.OtherKey.STABLE);
  }

  private Optional<Replacement> replacement() {
    return Replacements.before(invocation, table(), this::valueOfColumn);
  }

  private Optional<AbstractValue> valueOfColumn(String column) {
    if (!isCreatedHere()) {
      return Optional.empty();
    }
    return type.stream()
        .flatMap(own -> own.lineage().stream())
        .flatMap(TypeSymbol::declaredFields)
        .map(field -> field.declaration().name())
        .filter(
            field ->
                column.equals("id")
                    ? mapping.identifierFields().equals(List.of(field))
                    : WriteDetails.columnName(field).equals(column))
        .findFirst()
        .map(field -> valuesOf(field).findFirst().orElseGet(AbstractValue.Null::new));
  }

  /**
   * Returns whether an upsert in a retry would meet the row of the first attempt, since the id
   * comes from the record. A generator of the application's own may keep an id that is given.
   */
  boolean hasIdentifierOfRecord() {
    boolean keepsId =
        switch (mapping.identifier()) {
          case ASSIGNED, GIVEN_IF_MISSING -> true;
          case GENERATED -> mapping.client() == StoreClient.HIBERNATE && !hasStandardGenerator();
          case UNKNOWN -> false;
        };
    ValueOrigins id = identifier();
    return keepsId
        && !isNew()
        && !alwaysInserts()
        && id.parts().contains(Origin.RECORD)
        && !id.changesOnRetry();
  }

  /** Returns whether a retry saves the object under a new id, from the code or from the store. */
  boolean getsNewIdentifier() {
    return mapping.identifier() != EntityMapping.Identifier.UNKNOWN
        && (identifier().changesOnRetry()
            || (isNew() && mapping.identifier() != EntityMapping.Identifier.ASSIGNED));
  }

  StoreClient client() {
    return mapping.client();
  }

  /**
   * Returns whether this run has saved the object. A handler may run before a save in its {@code
   * try}.
   */
  private boolean isSavedBefore() {
    String marker = invocation.frame().handlesException() ? SAVED_OUTSIDE_TRY : SAVED;
    return isCreatedHere()
        && !mapping.persistable()
        && instances.stream()
            .allMatch(
                each -> each.fields().getOrDefault(marker, AbstractValue.opaque()).isKnown(true));
  }

  private WriteDescription byIdentifier() {
    return switch (mapping.identifier()) {
      case UNKNOWN ->
          WriteDescription.unknown(
              isLoaded() || DuplicateKeys.areCaught(invocation)
                  ? Basis.SEEMS_REPEATABLE
                  : Basis.UNKNOWN_ID);
      case GENERATED -> underGeneratedIdentifier();
      case GIVEN_IF_MISSING ->
          isNew()
              ? adds("inserts a second object because '%s' gets a new id".formatted(name()))
              : underAssignedIdentifier();
      case ASSIGNED -> underAssignedIdentifier();
    };
  }

  /**
   * Returns the lookup by key in the same table from whose row a new object has its id, so that
   * saving it updates that row.
   */
  Optional<Check> sourceOfId() {
    List<AbstractValue> ids = identifiers().toList();
    return isCreatedHere() && !alwaysInserts() && ids.size() == 1
        ? Checks.among(ids.get(0).sources(), invocation.state()).stream()
            .reduce((earlier, later) -> later)
            .filter(read -> read.kind() == Check.Kind.LOOKUP && read.store().is(table()))
            .filter(
                read -> read.column().isEmpty() || read.column().equals(mapping.identifierField()))
        : Optional.empty();
  }

  /**
   * Returns the loaded row, if the entity is either that or a new object which the same lookup will
   * find in a retry. The new object must hold a stable value for each criterion in the finder's
   * name.
   */
  Optional<AbstractValue> foundOrCreated() {
    State state = invocation.state();
    List<AbstractValue> rows =
        entity.alternatives().stream().filter(AbstractValue.Opaque.class::isInstance).toList();
    if (persists || rows.size() != 1 || instances.isEmpty() || lacksKey()) {
      return Optional.empty();
    }
    return Checks.among(rows.get(0).sources(), state).stream()
        .reduce((earlier, later) -> later)
        .filter(query -> query.store().is(table()))
        .map(query -> FinderName.criteriaOf(query.call()))
        .filter(criteria -> !criteria.isEmpty() && criteria.stream().allMatch(this::isGivenAgain))
        .map(any -> rows.get(0));
  }

  /** Returns whether each new object has this property, with a value that a retry has too. */
  private boolean isGivenAgain(String property) {
    return instances.stream()
        .allMatch(
            instance ->
                instance.fields().entrySet().stream()
                    .filter(field -> field.getKey().equalsIgnoreCase(property))
                    .map(field -> ValueOrigins.of(field.getValue(), invocation.state()))
                    .anyMatch(
                        value ->
                            !value.parts().isEmpty()
                                && !value.isUntraced()
                                && !value.changesOnRetry()));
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
          .filter(
              id ->
                  fields.containsKey(id)
                      ? isUnset(fields.get(id))
                      : mapping.identifier() == EntityMapping.Identifier.GENERATED
                          && saved.get().isCreated())
          .ifPresent(
              id ->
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

  /** Describes an insert under an id that the store generates. */
  private WriteDescription adds(String what) {
    return withOtherKeys(WriteDescription.of(WriteOperation.INSERT, harm(what)));
  }

  private String harm(String what) {
    if (areKeysOnlyAnnotated()) {
      return "a retry "
          + what
          + (mapping.client() == StoreClient.MONGODB
              ? " and nothing in the sources creates its unique index (spring.data.mongodb.auto-index-creation is off)"
              : " and the schema lacks the unique key that the entity declares");
    }
    return "a retry " + what + (lacksKey() ? " and " + TableKeys.NO_KEY : "");
  }

  private Store table() {
    return EntityMappings.storeOf(type(), Optional.empty());
  }

  private WriteDescription withOtherKeys(WriteDescription write) {
    return write.basedOn(lacksKey() ? Basis.SCHEMA_WITHOUT_KEY : Basis.CODE);
  }

  SecondRun.OtherKey otherKey() {
    if (mapping.uniqueKeys().isEmpty()) {
      return lacksKey() ? SecondRun.OtherKey.NONE : SecondRun.OtherKey.UNSEEN;
    }
    return hasStableUniqueKey() && !areKeysOnlyAnnotated()
        ? SecondRun.OtherKey.STABLE
        : SecondRun.OtherKey.NONE;
  }

  /** An annotation enforces nothing. It only counts if something creates the key in the store. */
  private boolean areKeysOnlyAnnotated() {
    return !mapping.uniqueKeys().isEmpty()
        && (mapping.client() == StoreClient.MONGODB
            ? !StoreSetup.shows(StoreSetup::mayCreateIndexes, invocation)
            : mapping.schemaLacksKeys()
                && !StoreSetup.shows(StoreSetup::mayCreateConstraints, invocation));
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

  /** Returns whether each key that could stop a copy has a value of unknown origin. */
  boolean hasUntracedKey() {
    List<List<String>> keys = new ArrayList<>(mapping.uniqueKeys());
    if (mapping.identifier() != EntityMapping.Identifier.GENERATED && !isNew()) {
      Optional.of(mapping.identifierFields()).filter(id -> !id.isEmpty()).ifPresent(keys::add);
    }
    keys.removeIf(this::changes);
    return !keys.isEmpty()
        && !isSavedBefore()
        && keys.stream().allMatch(key -> key.stream().anyMatch(this::isUntraced));
  }

  /** A column that is left null conflicts with no row. */
  private boolean isUntraced(String field) {
    return (isCreatedHere() && valuesOf(field).findAny().isEmpty())
        || valuesOf(field)
            .anyMatch(
                value ->
                    refersToGeneratedId(field)
                        ? !isLoadedRow(value)
                        : value.references().isEmpty()
                            && ValueOrigins.of(value, invocation.state()).isUntraced());
  }

  /**
   * Returns whether a field refers to another entity, whose id is new unless a query has found it.
   */
  private boolean refersToGeneratedId(String field) {
    return type.flatMap(own -> own.field(field))
        .flatMap(association -> association.type().symbol())
        .filter(other -> mappings.of(other).identifier() == EntityMapping.Identifier.GENERATED)
        .isPresent();
  }

  private boolean isLoadedRow(AbstractValue value) {
    return value.references().isEmpty()
        && !Checks.among(value.sources(), invocation.state()).isEmpty();
  }

  /**
   * Returns whether the code has set an id that no row is seen to have, which Hibernate will not
   * take.
   */
  boolean isGivenLostIdentifier() {
    boolean unknownToStore =
        isCreatedHere()
            && !isSavedBefore()
            && mapping.prePersist().isEmpty()
            && hasStandardGenerator()
            && (identifier().changesOnRetry() || namesRowThatNothingMakes());
    return unknownToStore
        || ((instances.isEmpty() || !identifiers().allMatch(WrittenEntity::isUnset))
            && losesIdentifier());
  }

  private WriteDescription underGeneratedIdentifier() {
    if (persists
        || isNew()
        || identifier().changesOnRetry()
        || (losesIdentifier() && !isGivenLostIdentifier())) {
      return adds("inserts a second row because '%s' has a generated id".formatted(name()));
    }
    if (losesIdentifier()) {
      return adds(
          "inserts a second row because '%s' gets a generated id, not the given one (Hibernate 6.6 throws instead)"
              .formatted(name()));
    }
    return isFoundOrCreated() && hasStableUniqueKey()
        ? WriteDescription.set()
        : WriteDescription.unknown(
            isLoaded() || hasStableUniqueKey()
                ? Basis.CODE
                : isCreatedHere() ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_ID);
  }

  /**
   * Returns whether the entity is certain to have an id that no row has, so that Hibernate makes
   * another. Under the id of an existing row, the same call is an update.
   */
  boolean losesIdentifier() {
    if (!hasStandardGenerator() || isSavedBefore()) {
      return false;
    }
    IdLookups lookups = lookups();
    if (!isCreatedHere()) {
      return instances.isEmpty()
          ? lookups.haveMissed()
              && ValueOrigins.of(entity, invocation.state()).isOfRecord()
              && Checks.among(entity.sources(), invocation.state()).isEmpty()
          : instances.stream().allMatch(Instance::isCreated) && lookups.haveFound(entity);
    }
    ValueOrigins id = identifier();
    return !id.parts().contains(Origin.STORED)
        && (lookups.haveMissed() || (!isLoaded() && namesRowThatNothingMakes()));
  }

  /**
   * Returns whether a new object has an id from the record, and no other code puts rows into its
   * table.
   */
  private boolean namesRowThatNothingMakes() {
    return !isNew()
        && !identifier().parts().contains(Origin.STORED)
        && identifier().isOfRecord()
        && type.filter(own -> new RowMakers(own, table(), invocation).isOnlyOne()).isPresent();
  }

  /**
   * Returns whether the new row gets an id from its store, while only lookups by id have asked for
   * it. None of them finds it in a retry.
   */
  boolean escapesLookups() {
    boolean leftToStore =
        isCreatedHere()
            && isNew()
            && (hasStandardGenerator() || mapping.client() == StoreClient.MONGODB);
    return lookups().areAllThatMayFind(this::isGivenAgain) && (leftToStore || losesIdentifier());
  }

  private boolean hasStandardGenerator() {
    return mapping.identifier() == EntityMapping.Identifier.GENERATED
        && mapping.client() == StoreClient.HIBERNATE
        && type.filter(IdGenerators::mayKeepAssignedId).isEmpty();
  }

  private IdLookups lookups() {
    return new IdLookups(table(), mapping.identifierField().orElse("id"), invocation);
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
    if (needsRow()) {
      Optional<Check> missed = Checks.missed(table(), invocation);
      if (missed.isPresent() || !isLoaded()) {
        return WriteDescription.unknown(Basis.UNKNOWN_ROW)
            .guardedBy(
                missed.map(
                    lookup ->
                        new IdempotencyEvidence(
                            lookup.site(),
                            "'%s' has found no row".formatted(lookup.call()),
                            false,
                            IdempotencyEvidence.Kind.MISSING_ROW)));
      }
    }
    ValueOrigins key =
        GeneratedId.inKey(
            identifier(),
            Sources.ofAll(identifiers().toList(), invocation.state()),
            simpleName(),
            invocation.state());
    if (dependsOnStoredRow() && !key.changesOnRetry()) {
      return WriteDescription.unknown(Basis.CODE);
    }
    WriteDescription write =
        WriteDescription.of(alwaysInserts() ? WriteOperation.INSERT : WriteOperation.UPSERT)
            .under(
                new WriteDescription.Key(
                    key,
                    generator ->
                        harm(
                            "inserts a second row because the id of '%s' is '%s'"
                                .formatted(name(), generator))));
    return key.changesOnRetry() ? withOtherKeys(write) : write;
  }

  /**
   * Returns whether a save in MongoDB or Cassandra has a condition that a retry may fail: a version
   * that the code has made up, or options whose outcome the code asks for.
   */
  private boolean dependsOnStoredRow() {
    boolean cassandra = mapping.client() == StoreClient.CASSANDRA;
    boolean versioned =
        (cassandra || mapping.client() == StoreClient.MONGODB)
            && isCreatedHere()
            && !alwaysInserts()
            && mapping.version().isPresent()
            && !isLoaded();
    return versioned
        || (cassandra
            && invocation.arguments().size() > 1
            && invocation.frame().type().project().mentions("wasApplied"));
  }

  /** Spring Data JDBC merges nothing. It takes an object with an id for a row that exists. */
  private boolean needsRow() {
    return mapping.client() == StoreClient.DATA_JDBC
        && isCreatedHere()
        && !alwaysInserts()
        && !identifier().changesOnRetry();
  }

  /**
   * Returns whether the call inserts a new object, and so fails on the row of the first attempt.
   * Spring Data does so for an entity without a version. In Cassandra, an insert overwrites unless
   * the entity has a field for a version.
   */
  private boolean alwaysInserts() {
    return isCreatedHere()
        && (mapping.client() != StoreClient.CASSANDRA || mapping.version().isPresent())
        && (persists
            || mapping.persistable()
            || mapping.version().filter(this::showsNew).isPresent());
  }

  /** Returns whether a version is {@code null}, or zero in a field that cannot be null. */
  private boolean showsNew(String version) {
    boolean primitive =
        type.flatMap(own -> own.field(version))
            .filter(field -> Character.isLowerCase(field.type().simpleName().charAt(0)))
            .isPresent();
    return valuesOf(version)
        .allMatch(value -> primitive ? isUnset(value) : value instanceof AbstractValue.Null);
  }

  /** An entity that the code does not create has the id of the record or row that it comes from. */
  private ValueOrigins identifier() {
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

  /** Saving what a query has returned updates its row. A map or a stream can hide that origin. */
  private boolean isLoaded() {
    Store table = table();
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
    return mapping.identifierFields().stream().flatMap(this::valuesOf);
  }

  private Stream<AbstractValue> valuesOf(String field) {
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

  private String simpleName() {
    return type().map(JavaType::simpleName).orElse("");
  }

  private String name() {
    return type.map(TypeSymbol::displayName).orElse("");
  }
}

package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements.Replacement;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.dialect.effect.origin.Origin;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.FinderName;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An entity that a call saves, and what saving it again would do. */
final class WrittenEntity {

  private final AbstractValue entity;
  private final Optional<TypeSymbol> type;
  private final EntityMapping mapping;
  private final boolean persists;
  private final Invocation invocation;
  private final SavedObject object;
  private final UniqueKeys keys;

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
    this.persists = persists;
    this.invocation = invocation;
    this.type =
        invocation.state().projectTypeOf(entity).or(() -> declared.flatMap(JavaType::symbol));
    this.mapping = type.map(own -> mappings.of(own, client)).orElseGet(EntityMapping::unknown);
    this.object = new SavedObject(entity, type, mapping, invocation);
    this.keys = new UniqueKeys(object, mapping, mappings, invocation);
  }

  SavedObject object() {
    return object;
  }

  UniqueKeys keys() {
    return keys;
  }

  List<String> identifierFields() {
    return mapping.identifierFields();
  }

  Optional<JavaType> type() {
    return type.map(JavaType::of);
  }

  WriteDescription describe() {
    if (!persists && object.isSavedBefore()) {
      // Whether a retry makes a second row is judged at the first save.
      return WriteDescription.set().basedOn(Basis.GIVEN_KEY);
    }
    WriteDescription write = byIdentifier();
    Optional<Replacement> replacement = replacement();
    if (replacement.isPresent()
        && (replacement.get().freesKeys() || keys.otherKey() != SecondRun.OtherKey.STABLE)) {
      return write.guardedBy(List.of(replacement.get().evidence()));
    }
    return write
        .guardedBy(
            overtakenDelete()
                .map(delete ->
                    new IdempotencyEvidence(
                        delete.evidence().site(),
                        "Hibernate inserts before it runs '%s'".formatted(delete.call()),
                        false,
                        IdempotencyEvidence.Kind.QUEUED_DELETE)))
        .meeting(mapping.client().conflict(keys.otherKey(), invocation));
  }

  /**
   * Describes an explicit update, which never adds a row. In Spring Data JDBC it overwrites the row
   * with the object's id, unless a version makes a retry fail.
   */
  WriteDescription describeUpdate() {
    boolean ofRecord =
        object.isCreatedHere()
            ? object.identifier().isOfRecord()
            : ValueOrigins.of(entity, invocation.state()).parts().equals(Set.of(Origin.RECORD));
    return ofRecord && mapping.client() == StoreClient.DATA_JDBC && mapping.version().isEmpty()
        ? WriteDescription.set()
        : WriteDescription.unknown(Basis.CODE);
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
        .filter(it ->
            it.removal() == Replacements.Removal.AT_FLUSH
                && keys.otherKey() == SecondRun.OtherKey.STABLE);
  }

  private Optional<Replacement> replacement() {
    return Replacements.before(invocation, object.table(), object::valueOfColumn);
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
    ValueOrigins id = object.identifier();
    return keepsId
        && !object.isNew()
        && !alwaysInserts()
        && id.parts().contains(Origin.RECORD)
        && !id.changesOnRetry();
  }

  /** Returns whether a retry saves the object under a new id, from the code or from the store. */
  boolean getsNewIdentifier() {
    return mapping.identifier() != EntityMapping.Identifier.UNKNOWN
        && (object.identifier().changesOnRetry()
            || (object.isNew() && mapping.identifier() != EntityMapping.Identifier.ASSIGNED));
  }

  StoreClient client() {
    return mapping.client();
  }

  private WriteDescription byIdentifier() {
    return switch (mapping.identifier()) {
      case UNKNOWN ->
          WriteDescription.unknown(
              object.isLoaded() || DuplicateKeys.areCaught(invocation)
                  ? Basis.SEEMS_REPEATABLE
                  : Basis.UNKNOWN_ID);
      case GENERATED -> underGeneratedIdentifier();
      case GIVEN_IF_MISSING ->
          object.isNew()
              ? adds("inserts a second object because '%s' gets a new id".formatted(object.name()))
              : underAssignedIdentifier();
      case ASSIGNED -> underAssignedIdentifier();
    };
  }

  /**
   * Returns the lookup by key in the same table from whose row a new object has its id, so that
   * saving it updates that row.
   */
  Optional<Check> sourceOfId() {
    List<AbstractValue> ids = object.identifiers().toList();
    return object.isCreatedHere() && !alwaysInserts() && ids.size() == 1
        ? Checks.among(ids.get(0).sources(), invocation.state()).stream()
            .reduce((earlier, later) -> later)
            .filter(read -> read.kind() == Check.Kind.LOOKUP && read.store().is(object.table()))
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
    if (persists || rows.size() != 1 || object.instances().isEmpty() || keys.lacksKey()) {
      return Optional.empty();
    }
    return Checks.among(rows.get(0).sources(), state).stream()
        .reduce((earlier, later) -> later)
        .filter(query -> query.store().is(object.table()))
        .map(query -> FinderName.criteriaOf(query.call()))
        .filter(criteria -> !criteria.isEmpty() && criteria.stream().allMatch(object::isGivenAgain))
        .map(any -> rows.get(0));
  }

  /** Describes an insert under an id that the store generates. */
  private WriteDescription adds(String what) {
    return keys.withOtherKeys(WriteDescription.of(WriteOperation.INSERT, keys.harm(what)));
  }

  /**
   * Returns whether the code has set an id that no row is seen to have, which Hibernate will not
   * take.
   */
  boolean isGivenLostIdentifier() {
    boolean unknownToStore =
        object.isCreatedHere()
            && !object.isSavedBefore()
            && mapping.prePersist().isEmpty()
            && hasStandardGenerator()
            && (object.identifier().changesOnRetry() || namesRowThatNothingMakes());
    return unknownToStore
        || ((object.instances().isEmpty() || !object.identifiers().allMatch(SavedObject::isUnset))
            && losesIdentifier());
  }

  private WriteDescription underGeneratedIdentifier() {
    if (persists
        || object.isNew()
        || object.identifier().changesOnRetry()
        || (losesIdentifier() && !isGivenLostIdentifier())) {
      return adds("inserts a second row because '%s' has a generated id".formatted(object.name()));
    }
    if (losesIdentifier()) {
      return adds(
          "inserts a second row because '%s' gets a generated id, not the given one (Hibernate 6.6 throws instead)"
              .formatted(object.name()));
    }
    return isFoundOrCreated() && keys.hasStableUniqueKey()
        ? WriteDescription.set()
        : WriteDescription.unknown(
            object.isLoaded() || keys.hasStableUniqueKey()
                ? Basis.CODE
                : object.isCreatedHere() ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_ID);
  }

  /**
   * Returns whether the entity is certain to have an id that no row has, so that Hibernate makes
   * another. Under the id of an existing row, the same call is an update.
   */
  boolean losesIdentifier() {
    if (!hasStandardGenerator() || object.isSavedBefore()) {
      return false;
    }
    IdLookups lookups = lookups();
    if (!object.isCreatedHere()) {
      return object.instances().isEmpty()
          ? lookups.haveMissed()
              && ValueOrigins.of(entity, invocation.state()).isOfRecord()
              && Checks.among(entity.sources(), invocation.state()).isEmpty()
          : object.instances().stream().allMatch(Instance::isCreated) && lookups.haveFound(entity);
    }
    ValueOrigins id = object.identifier();
    return !id.parts().contains(Origin.STORED)
        && (lookups.haveMissed() || (!object.isLoaded() && namesRowThatNothingMakes()));
  }

  /**
   * Returns whether a new object has an id from the record, and no other code puts rows into its
   * table.
   */
  private boolean namesRowThatNothingMakes() {
    return !object.isNew()
        && !object.identifier().parts().contains(Origin.STORED)
        && object.identifier().isOfRecord()
        && type.filter(own -> new RowMakers(own, object.table(), invocation).isOnlyOne())
            .isPresent();
  }

  /**
   * Returns whether the new row gets an id from its store, while only lookups by id have asked for
   * it. None of them finds it in a retry.
   */
  boolean escapesLookups() {
    boolean leftToStore =
        object.isCreatedHere()
            && object.isNew()
            && (hasStandardGenerator() || mapping.client() == StoreClient.MONGODB);
    return lookups().areAllThatMayFind(object::isGivenAgain) && (leftToStore || losesIdentifier());
  }

  private boolean hasStandardGenerator() {
    return mapping.identifier() == EntityMapping.Identifier.GENERATED
        && mapping.client() == StoreClient.HIBERNATE
        && type.filter(IdGenerators::mayKeepAssignedId).isEmpty();
  }

  private IdLookups lookups() {
    return new IdLookups(object.table(), mapping.identifierField().orElse("id"), invocation);
  }

  private WriteDescription underAssignedIdentifier() {
    if (needsRow()) {
      Optional<Check> missed = Checks.missed(object.table(), invocation);
      if (missed.isPresent() || !object.isLoaded()) {
        return WriteDescription.unknown(Basis.UNKNOWN_ROW)
            .guardedBy(
                missed.map(lookup ->
                    new IdempotencyEvidence(
                        lookup.site(),
                        "'%s' has found no row".formatted(lookup.call()),
                        false,
                        IdempotencyEvidence.Kind.MISSING_ROW)));
      }
    }
    ValueOrigins key =
        GeneratedId.inKey(
            object.identifier(),
            Sources.ofAll(object.identifiers().toList(), invocation.state()),
            object.simpleName(),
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
                        keys.harm(
                            "inserts a second row because the id of '%s' is '%s'"
                                .formatted(object.name(), generator))));
    return key.changesOnRetry() ? keys.withOtherKeys(write) : write;
  }

  /**
   * Returns whether a save in MongoDB or Cassandra has a condition that a retry may fail: a version
   * that the code has made up, or options whose outcome the code asks for.
   */
  private boolean dependsOnStoredRow() {
    boolean cassandra = mapping.client() == StoreClient.CASSANDRA;
    boolean versioned =
        (cassandra || mapping.client() == StoreClient.MONGODB)
            && object.isCreatedHere()
            && !alwaysInserts()
            && mapping.version().isPresent()
            && !object.isLoaded();
    return versioned
        || (cassandra
            && invocation.arguments().size() > 1
            && invocation.frame().type().project().mentions("wasApplied"));
  }

  /** Spring Data JDBC merges nothing. It takes an object with an id for a row that exists. */
  private boolean needsRow() {
    return mapping.client() == StoreClient.DATA_JDBC
        && object.isCreatedHere()
        && !alwaysInserts()
        && !object.identifier().changesOnRetry();
  }

  /**
   * Returns whether the call inserts a new object, and so fails on the row of the first attempt.
   * Spring Data does so for an entity without a version. In Cassandra, an insert overwrites unless
   * the entity has a field for a version.
   */
  private boolean alwaysInserts() {
    return object.isCreatedHere()
        && (mapping.client() != StoreClient.CASSANDRA || mapping.version().isPresent())
        && (persists
            || mapping.persistable()
            || mapping.version().filter(object::showsNew).isPresent());
  }

  /** A lookup by status may miss the row in a retry, and a key that is left null stops nothing. */
  private boolean isFoundOrCreated() {
    return Checks.among(entity.sources(), invocation.state()).stream()
            .anyMatch(query -> query.kind() == Check.Kind.LOOKUP)
        && mapping.uniqueKeys().stream()
            .anyMatch(key ->
                key.stream()
                    .allMatch(
                        field -> object.valuesOf(field).anyMatch(it -> !it.sources().isEmpty())));
  }
}

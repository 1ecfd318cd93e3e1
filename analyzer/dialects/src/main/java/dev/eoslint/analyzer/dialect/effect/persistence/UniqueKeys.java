package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.KeyValues;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.model.Effect.Basis;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides whether a unique key of an entity stops the copy that a retry would insert. */
record UniqueKeys(
    SavedObject object, EntityMapping mapping, EntityMappings mappings, Invocation invocation) {

  String harm(String what) {
    if (areKeysOnlyAnnotated()) {
      return "a retry "
          + what
          + (mapping.client() == StoreClient.MONGODB
              ? " and nothing in the sources creates its unique index (spring.data.mongodb.auto-index-creation is off)"
              : " and the schema lacks the unique key that the entity declares");
    }
    return "a retry " + what + (lacksKey() ? " and " + TableKeys.NO_KEY : "");
  }

  WriteDescription withOtherKeys(WriteDescription write) {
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

  /** Returns whether the entity declares keys that nothing creates in the store. */
  private boolean areKeysOnlyAnnotated() {
    return !mapping.uniqueKeys().isEmpty()
        && (mapping.client() == StoreClient.MONGODB
            ? !StoreSetup.shows(StoreSetup::mayCreateIndexes, invocation)
            : mapping.schemaLacksKeys()
                && !StoreSetup.shows(StoreSetup::mayCreateConstraints, invocation));
  }

  boolean lacksKey() {
    return mapping.hasNoOtherKey() && mapping.uniqueKeys().isEmpty();
  }

  /** Returns whether some key has no random value or timestamp, and so stops a retry. */
  boolean hasStableUniqueKey() {
    return !mapping.uniqueKeys().stream().allMatch(this::changes);
  }

  private boolean changes(List<String> key) {
    return key.stream()
            .flatMap(object::valuesOf)
            .anyMatch(value -> ValueOrigins.of(value, invocation.state()).changesOnRetry())
        || key.stream().anyMatch(object::isStamped);
  }

  /** Returns whether each key that could stop a copy has a value of unknown origin. */
  boolean hasUntracedKey() {
    List<List<String>> keys = new ArrayList<>(mapping.uniqueKeys());
    if (mapping.identifier() != EntityMapping.Identifier.GENERATED && !object.isNew()) {
      Optional.of(mapping.identifierFields()).filter(id -> !id.isEmpty()).ifPresent(keys::add);
    }
    keys.removeIf(this::changes);
    return !keys.isEmpty()
        && !object.isSavedBefore()
        && keys.stream().allMatch(key -> key.stream().anyMatch(this::isUntraced));
  }

  /** Returns whether a field is of unknown origin, or left null and so conflicts with no row. */
  private boolean isUntraced(String field) {
    return (object.isCreatedHere() && object.valuesOf(field).findAny().isEmpty())
        || object
            .valuesOf(field)
            .anyMatch(value ->
                refersToGeneratedId(field)
                    ? !isLoadedRow(value)
                    : value.references().isEmpty()
                        && (ValueOrigins.of(value, invocation.state()).isUntraced()
                            || KeyValues.mayNotConflict(value, invocation.state())));
  }

  /**
   * Returns whether a field refers to another entity, whose id is new unless a query has found it.
   */
  private boolean refersToGeneratedId(String field) {
    return object
        .type()
        .flatMap(own -> own.field(field))
        .flatMap(association -> association.type().symbol())
        .filter(other -> mappings.of(other).identifier() == EntityMapping.Identifier.GENERATED)
        .isPresent();
  }

  private boolean isLoadedRow(AbstractValue value) {
    return value.references().isEmpty()
        && !Checks.among(value.sources(), invocation.state()).isEmpty();
  }
}

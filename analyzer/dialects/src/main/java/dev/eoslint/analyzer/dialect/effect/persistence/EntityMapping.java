package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * How an entity class is mapped, as far as retries are concerned.
 *
 * @param identifier where its identifier comes from
 * @param identifierFields the fields that hold it; several for the parts of a key
 * @param uniqueKeys the fields of each unique constraint other than the primary key
 * @param hasNoOtherKey whether the schema shows that there are no further constraints
 * @param schemaLacksKeys whether the schema has its table with only a primary key
 * @param client the library that stores it
 * @param persistable whether it tells Spring Data itself that it is new
 * @param version the field that makes Spring Data insert it while that is not set
 * @param prePersist the callbacks that run before an insert
 */
record EntityMapping(
    Identifier identifier,
    List<String> identifierFields,
    List<List<String>> uniqueKeys,
    boolean hasNoOtherKey,
    boolean schemaLacksKeys,
    StoreClient client,
    boolean persistable,
    Optional<String> version,
    List<MethodSymbol> prePersist) {

  /** Where an identifier comes from. */
  enum Identifier {
    /** The database or the mapper makes a new one for each new entity. */
    GENERATED,
    /** The application sets it. */
    ASSIGNED,
    /** The application sets it, or else the database or the driver makes one. */
    GIVEN_IF_MISSING,
    /** The sources do not say. */
    UNKNOWN
  }

  /** Returns the field that holds the identifier, unless that has several parts. */
  Optional<String> identifierField() {
    return identifierFields.stream().findFirst().filter(any -> identifierFields.size() == 1);
  }

  static EntityMapping unknown() {
    return new EntityMapping(
        Identifier.UNKNOWN,
        List.of(),
        List.of(),
        false,
        false,
        StoreClient.OTHER,
        false,
        Optional.empty(),
        List.of());
  }
}

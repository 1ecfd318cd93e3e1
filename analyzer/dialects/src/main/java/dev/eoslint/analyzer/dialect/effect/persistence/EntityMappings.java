package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.MongoCollections;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityMapping.Identifier;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the mapping annotations of entity classes and their superclasses. */
public final class EntityMappings {

  private static final String PERSISTABLE = "org.springframework.data.domain.Persistable";

  private final Catalogue catalogue;
  private final TableKeys tables;
  private final Map<TypeSymbol, EntityMapping> known = new HashMap<>();
  private final Map<StoreClient, Map<TypeSymbol, EntityMapping>> unannotated =
      new EnumMap<>(StoreClient.class);

  public EntityMappings(Catalogue catalogue, TableKeys tables) {
    this.tables = tables;
    this.catalogue = catalogue;
  }

  EntityMapping of(TypeSymbol entity) {
    return known.computeIfAbsent(
        entity,
        type ->
            read(
                type,
                clientOf(type),
                Stream.of("Document", "TableName", "Container", "RedisHash")
                    .anyMatch(name -> type.declaration().annotation(name).isPresent())));
  }

  /**
   * Returns the mapping of an entity that {@code client} saves. Spring Data needs no annotation on
   * the class, so the repository or template may be all that tells the store.
   */
  EntityMapping of(TypeSymbol entity, StoreClient client) {
    EntityMapping annotated = of(entity);
    return client == StoreClient.OTHER || annotated.client() != StoreClient.OTHER
        ? annotated
        : unannotated
            .computeIfAbsent(client, first -> new HashMap<>())
            .computeIfAbsent(entity, type -> read(type, client, client == StoreClient.MONGODB));
  }

  /** MyBatis-Plus takes a field called {@code id} for the key of a class without annotations. */
  void keyByName(TypeSymbol entity) {
    if (!isEntity(entity)) {
      known.put(entity, read(entity, clientOf(entity), true));
    }
  }

  boolean isEntity(TypeSymbol type) {
    // The id may be in a superclass that is not seen.
    return of(type).identifier() != Identifier.UNKNOWN
        || (!type.declaration().extended().isEmpty()
            && Stream.of("relational", "nosql-entity")
                .anyMatch(mark -> isMarked(mark, type.declaration().annotations(), type)));
  }

  /** Returns the table of an entity, under the names that JPQL and SQL use for it. */
  static Store storeOf(Optional<JavaType> entity, Optional<FailureDomain> domain) {
    List<String> names = new ArrayList<>();
    entity.ifPresent(type -> names.add(type.simpleName()));
    entity.flatMap(JavaType::symbol).stream()
        .flatMap(symbol ->
            Stream.of("Table", "Entity", "TableName")
                .flatMap(name -> symbol.declaration().annotation(name).stream())
                .flatMap(table -> ConstantTexts.in(table, symbol, "name", "value").stream()))
        .forEach(names::add);
    entity.flatMap(JavaType::symbol).map(MongoCollections::declaredBy).ifPresent(names::addAll);
    return new Store(domain, List.copyOf(names));
  }

  private EntityMapping read(TypeSymbol entity, StoreClient client, boolean keyedByName) {
    boolean inherited =
        entity.superTypeNames().stream()
                .anyMatch(name -> catalogue.isMarked("generated-by-super-class", name))
            || hasGeneratedIdInJar(entity);
    Identifier identifier = inherited ? Identifier.GENERATED : Identifier.UNKNOWN;
    Optional<String> field = Optional.empty();
    if (keyedByName && entity.field("id").isPresent()) {
      identifier = Identifier.GIVEN_IF_MISSING;
      field = Optional.of("id");
    }
    Set<String> parts = new LinkedHashSet<>();
    Optional<String> version = Optional.empty();
    List<MethodSymbol> prePersist = new ArrayList<>();
    for (TypeSymbol owner : entity.lineage()) {
      for (Variable variable : owner.declaration().fields()) {
        if (showsNew(variable, client)) {
          version = Optional.of(variable.name());
        }
        if (isMarked("identifier", variable.annotations(), owner)) {
          // A document store ignores JPA's annotation, and makes an id for an object that has none.
          identifier =
              isDocument(entity) || client == StoreClient.MONGODB
                  ? Identifier.GIVEN_IF_MISSING
                  : kind(variable.annotations(), owner);
          field = Optional.of(variable.name());
          parts.add(variable.name());
        }
      }
      for (Method method : owner.declaration().methods()) {
        if (isMarked("identifier", method.annotations(), owner)) {
          identifier = kind(method.annotations(), owner);
        } else if (isMarked("pre-persist", method.annotations(), owner)) {
          prePersist.add(new MethodSymbol(owner, method));
        }
      }
    }
    List<List<String>> keys = new ArrayList<>(UniqueConstraints.of(entity, field));
    boolean complete =
        identifier != Identifier.UNKNOWN && addKeysOfTable(entity, client, field, keys);
    return new EntityMapping(
        identifier,
        identifier == Identifier.ASSIGNED ? List.copyOf(parts) : field.stream().toList(),
        keys,
        complete,
        complete
            && tables
                .secondaryKeys(storeOf(Optional.of(JavaType.of(entity)), Optional.empty()).names())
                .filter(List::isEmpty)
                .isPresent(),
        client,
        entity.superTypeNames().contains(PERSISTABLE),
        version,
        prePersist);
  }

  private static StoreClient clientOf(TypeSymbol entity) {
    List<String> names = entity.annotationTypes(entity.declaration().annotations()).toList();
    if (names.stream().anyMatch(name -> name.endsWith(".persistence.Entity"))) {
      return StoreClient.HIBERNATE;
    } else if (names.contains("org.springframework.data.mongodb.core.mapping.Document")) {
      return StoreClient.MONGODB;
    } else if (names.contains("org.springframework.data.cassandra.core.mapping.Table")) {
      return StoreClient.CASSANDRA;
    }
    return names.contains("org.springframework.data.relational.core.mapping.Table")
        ? StoreClient.DATA_JDBC
        : StoreClient.OTHER;
  }

  private static boolean isDocument(TypeSymbol type) {
    return type.declaration().annotation("Document").isPresent()
        && type.declaration().annotation("Entity").isEmpty();
  }

  /** Adds the keys that the schema declares, and returns whether all keys are then known. */
  private boolean addKeysOfTable(
      TypeSymbol entity, StoreClient client, Optional<String> identifier, List<List<String>> keys) {
    if (client != StoreClient.DATA_JDBC
        && Stream.of("Entity", "Table", "TableName")
            .allMatch(name -> entity.declaration().annotation(name).isEmpty())) {
      return false;
    }
    Optional<List<List<String>>> declared =
        tables.secondaryKeys(storeOf(Optional.of(JavaType.of(entity)), Optional.empty()).names());
    boolean complete =
        declared.isPresent()
            || (entity.declaration().annotation("Entity").isPresent() && tables.areGenerated());
    for (List<String> columns : declared.orElseGet(List::of)) {
      Optional<List<String>> fields = UniqueConstraints.fieldsOf(columns, entity);
      fields
          .filter(key -> identifier.filter(id -> !key.contains(id)).isPresent())
          .ifPresent(keys::add);
      complete &= fields.isPresent();
    }
    return complete;
  }

  /** A version of {@code null} shows a new entity. So does a primitive 0, except in JPA. */
  private static boolean showsNew(Variable field, StoreClient client) {
    return field.hasAnnotation("Version")
        && (client == StoreClient.MONGODB
            || client == StoreClient.DATA_JDBC
            || client == StoreClient.CASSANDRA
            || Character.isUpperCase(field.type().simpleName().charAt(0)));
  }

  private Identifier kind(List<Annotation> annotations, TypeSymbol owner) {
    // Since Hibernate 6, a project names its own generator on an annotation of its own.
    boolean custom =
        annotations.stream()
            .flatMap(each -> owner.resolveName(each.name()).flatMap(JavaType::symbol).stream())
            .anyMatch(own -> own.declaration().annotation("IdGeneratorType").isPresent());
    if (custom || isMarked("generated", annotations, owner)) {
      return Identifier.GENERATED;
    }
    return isMarked("given-if-missing", annotations, owner)
        ? Identifier.GIVEN_IF_MISSING
        : Identifier.ASSIGNED;
  }

  private boolean isMarked(String mark, List<Annotation> annotations, TypeSymbol owner) {
    return owner.annotationTypes(annotations).anyMatch(name -> catalogue.isMarked(mark, name));
  }

  /** An id that is assigned in a jar stays unknown: code that is not read may make it random. */
  private boolean hasGeneratedIdInJar(TypeSymbol entity) {
    return entity.declaration().annotation("Entity").isPresent()
        && entity.ancestry().stream()
            .filter(TypeSymbol::isOutline)
            .anyMatch(owner ->
                owner.declaration().fields().stream()
                    .anyMatch(field -> isMarked("generated", field.annotations(), owner)));
  }
}

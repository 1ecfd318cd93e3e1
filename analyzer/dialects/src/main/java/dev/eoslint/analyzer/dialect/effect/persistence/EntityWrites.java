package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.MongoCollections;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.UncheckedInserts;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.GeneratedId;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Entity managers, templates that save objects, active records, and repositories. */
public final class EntityWrites implements ThirdPartySemantics {

  /**
   * The annotations by which Jakarta Data and Micronaut Data say what a method of any name does.
   */
  private static final Set<String> LIFECYCLE = Set.of("Insert", "Save", "Update", "Delete", "Find");

  private static final String[] ASKING = {
    "find", "get", "read", "query", "search", "select", "stream", "list", "count", "exists"
  };

  /** These manage the persistence context. What a flush writes is judged where it is saved. */
  private static final Set<String> INERT = Set.of("flush", "isPersistent", "lockById");

  private static final String MONO = "reactor.core.publisher.Mono";
  private static final String UNI = "io.smallrye.mutiny.Uni";

  private final Catalogue catalogue;
  private final EffectReporter reporter;
  private final SpringDataQueries queries;
  private final EntityMappings mappings;
  private final LoadedEntities loaded;
  private final EntityCallbacks callbacks;
  private final Map<TypeSymbol, Optional<RepositoryType>> ports = new HashMap<>();

  public EntityWrites(
      Catalogue catalogue,
      EffectReporter reporter,
      EntityMappings mappings,
      LoadedEntities loaded,
      EntityCallbacks callbacks) {
    this.callbacks = callbacks;
    this.mappings = mappings;
    this.loaded = loaded;
    this.catalogue = catalogue;
    this.reporter = reporter;
    this.queries = new SpringDataQueries(reporter);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    Optional<JavaType> type = invocation.type();
    if (type.isEmpty()) {
      return Optional.empty();
    }
    if (invocation.method().equals("flush")) {
      Replacements.flush(Store.unknown(), invocation.state());
    }
    Optional<String> activeRecord = activeRecord(type.get());
    if (activeRecord.isPresent()) {
      return onActiveRecord(activeRecord.get(), type.get(), invocation);
    } else if (invocation.receiver().isEmpty()) {
      return Optional.empty();
    } else if (catalogue.isMarked("entities", type.get().name())) {
      Target target = targetOf(EffectKind.ENTITY, type.get());
      return onAggregates(target, invocation).or(() -> onManager(target, invocation));
    } else if (catalogue.isMarked("documents", type.get().name())) {
      return onManager(targetOf(EffectKind.DOCUMENT, type.get()), invocation);
    }
    Optional<TypeSymbol> port = type.get().symbol();
    return RepositoryType.of(type.get(), catalogue)
        .or(() -> port.flatMap(it -> ports.computeIfAbsent(it, this::implementationOf)))
        .flatMap(repository -> onRepository(repository, invocation));
  }

  /** Returns the repository that is the only subtype of a domain interface. */
  private Optional<RepositoryType> implementationOf(TypeSymbol port) {
    if (!port.isInterface()) {
      return Optional.empty();
    }
    List<TypeSymbol> subtypes = port.project().subtypesOf(port).limit(2).toList();
    return subtypes.size() == 1
        ? RepositoryType.of(JavaType.of(subtypes.get(0)), catalogue)
        : Optional.empty();
  }

  @Override
  public boolean provides(TypeSymbol type) {
    return type.isInterface()
        && RepositoryType.of(JavaType.of(type), catalogue)
            .filter(repository -> !catalogue.isMarked("service", repository.base().name()))
            .isPresent();
  }

  /**
   * Where a call writes to.
   *
   * @param kind the kind of its effects
   * @param waits the library type whose calls happen when somebody asks for the result, if they do
   * @param client the client that the repository or template belongs to
   */
  private record Target(EffectKind kind, Optional<String> waits, StoreClient client) {

    Store storeOf(Optional<JavaType> entity) {
      return EntityMappings.storeOf(entity, Optional.of(kind.domain()));
    }

    Target through(StoreClient other) {
      return new Target(kind, waits, other);
    }

    /** A read-modify-write corrupts data just as the equivalent statement does. */
    Target asUpdate() {
      return new Target(
          kind == EffectKind.DOCUMENT ? EffectKind.NOSQL : EffectKind.SQL, waits, client);
    }
  }

  private Optional<String> waits(String libraryType) {
    return Optional.of(libraryType).filter(name -> catalogue.isMarked("waits", name));
  }

  private Optional<String> activeRecord(JavaType type) {
    return type.symbol().stream()
        .flatMap(symbol -> symbol.superTypeNames().stream())
        .filter(name -> catalogue.isMarked("active-record", name))
        .findFirst();
  }

  private Optional<AbstractValue> onActiveRecord(
      String superClass, JavaType type, Invocation invocation) {
    Target target =
        new Target(
            catalogue.isMarked("nosql-entity", superClass)
                ? EffectKind.DOCUMENT
                : EffectKind.ENTITY,
            waits(superClass),
            StoreClient.OTHER);
    Optional<AbstractValue> entity =
        invocation.argument(0).map(saved -> entityIn(saved, invocation)).or(invocation::receiver);
    return switch (invocation.method()) {
      case "persist", "persistAndFlush", "persistOrUpdate" ->
          entity.map(written ->
              save(
                  target,
                  invocation.method(),
                  written,
                  Optional.empty(),
                  AbstractValue.opaque(),
                  invocation));
      case "delete", "deleteById", "deleteAll" ->
          Optional.of(delete(target, Optional.of(type), invocation));
      case "update" -> update(target, type.simpleName(), invocation);
      case "flush", "isPersistent" -> Optional.of(invocation.derivedResult());
      default ->
          startsWith(invocation.method(), ASKING)
              ? Optional.of(find(target, Optional.of(type), Optional.empty(), invocation))
              : Optional.empty();
    };
  }

  /** Panache takes the part of an update behind {@code SET}, or all of it. */
  private Optional<AbstractValue> update(Target target, String entity, Invocation invocation) {
    Optional<String> text = invocation.argument(0).flatMap(AbstractValue::text);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Draft draft = Draft.empty();
    draft.sql(CallObjects.constant(statement(text.get().strip(), entity)));
    SqlWrite sql = SqlWrite.of(draft, invocation.state());
    String call = EffectReporter.callOf(invocation);
    AbstractValue count =
        sql.access(target.kind().domain(), call, invocation.derivedResult(), reporter, invocation);
    return Optional.of(happens(target, sql.describe(invocation), count, invocation));
  }

  private static String statement(String text, String entity) {
    String start = text.toLowerCase(Locale.ROOT);
    if (start.startsWith("update ")) {
      return text;
    }
    return "UPDATE " + entity + (start.startsWith("set ") ? " " : " SET ") + text;
  }

  private AbstractValue save(
      Target target,
      String operation,
      AbstractValue entity,
      Optional<JavaType> declared,
      AbstractValue result,
      Invocation invocation) {
    boolean tracked = loaded.isTracked(entity, invocation.state());
    boolean persists =
        !tracked && startsWith(operation, "persist", "insert") && !operation.contains("OrUpdate");
    WrittenEntity written =
        new WrittenEntity(entity, declared, target.client(), persists, mappings, invocation);
    Store store =
        target.storeOf(declared.or(written::type)).alsoNamed(MongoCollections.namedBy(invocation));
    Optional<WriteDescription> modified =
        loaded
            .saved(entity, store, invocation)
            .filter(change ->
                change.operation() == WriteOperation.ADD
                    || change.rewritten().isPresent()
                    || !written.losesIdentifier());
    loaded.detached().saved(written.type().flatMap(JavaType::symbol), invocation);
    callbacks.attach(written.type(), EntityCallbacks.Change.SAVE, invocation);
    boolean updates = operation.startsWith("update");
    WriteDescription write =
        modified.orElseGet(() -> updates ? written.describeUpdate() : written.describe());
    if (write.operation() == WriteOperation.UNKNOWN
        && write.basis() == Basis.CODE
        && (loaded.isOnlyOverwritten(written.foundOrCreated().orElse(entity), invocation)
            || written
                .sourceOfId()
                .filter(row -> loaded.isOnlyCopied(row, entity, invocation))
                .isPresent())) {
      write = WriteDescription.set();
    }
    if (modified.isEmpty()
        && (isCalculatedFromRow(entity, store, invocation)
            || loaded.mayDifferInRetry(entity, invocation)
            || copiesChangedCollection(entity, store, invocation))
        && WriteJudge.judge(write).repetition() == Effect.Repetition.SAME_END_STATE) {
      write = WriteDescription.unknown(Basis.CODE);
    }
    if (tracked
        && GeneratedId.isIn(entity, invocation.state())
        && WriteJudge.judge(write).grounds().isPresent()) {
      write = write.basedOn(Basis.GIVEN_KEY);
    }
    if (write.basis() == Basis.UNKNOWN_ID && written.object().mayBringIdentifier()) {
      reporter.mayOverwriteIf(() -> loaded.published().include(store), invocation.site());
    }
    AbstractValue returned =
        happens(modified.isPresent() ? target.asUpdate() : target, write, result, invocation);
    if (!tracked) {
      Judgement judged = WriteJudge.judge(write);
      // A reactive client has other exceptions, and is not in the transaction of the thread.
      judged
          .rejection()
          .filter(how -> target.waits().isEmpty() || !mayRecoverInChain(invocation))
          .map(how -> target.waits().isPresent() ? Rejection.PLAIN : how)
          .ifPresent(
              how -> UncheckedInserts.note(how, store, written.object().keyFields(), invocation));
      Write.Kind kind = judged.rejection().isPresent() ? Write.Kind.UNIQUE_ROW : Write.Kind.ROW;
      // As with an update of the id alone, no row appears where the lookups have searched.
      Set<String> assigned = written.escapesLookups() ? Set.of("id") : Set.of();
      reporter.writes(
          new Write(store, kind, Optional.empty(), Optional.empty(), assigned)
              .with(written.details()),
          EffectReporter.callOf(invocation),
          invocation);
      if (modified.isEmpty()
          && judged.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
          && written.keys().otherKey() == SecondRun.OtherKey.UNSEEN) {
        StoreLog.assumesKey(invocation);
      }
      if (written.isGivenLostIdentifier()) {
        StoreLog.losesId(invocation);
      }
      loaded.published().saved(entity, store, invocation.state());
      StoreLog.inserts(store, written.object()::valueOfColumn, invocation);
      invocation
          .engine()
          .semantics(TableKeys.class)
          .forEach(it -> it.notePartialKey(store, invocation));
      if (written.keys().hasUntracedKey()) {
        StoreLog.doubtsKey(invocation);
      }
    }
    if (target.waits().isEmpty() && written.client().marksRollbackOnly(invocation)) {
      StoreLog.marksRollbackOnly(invocation);
    }
    written.object().assignIdentifier();
    if (operation.endsWith("AndFlush")) {
      Replacements.flush(Store.unknown(), invocation.state());
    }
    return returned;
  }

  /**
   * The failure of a reactive write is not followed to an operator such as {@code onErrorResume}.
   */
  private static boolean mayRecoverInChain(Invocation write) {
    return write.frame().entered().stream()
        .flatMap(method -> method.find(Expression.Call.class))
        .anyMatch(call -> startsWith(call.name(), "onError", "onFailure"));
  }

  /**
   * Returns whether an entity holds a value that is calculated from some field of its own store.
   */
  private static boolean isCalculatedFromRow(AbstractValue entity, Store store, Invocation save) {
    return Computed.operandsOf(List.of(entity), save.state())
        .anyMatch(read -> read.column().isEmpty() && read.store().is(store));
  }

  /**
   * Returns whether a new entity holds data of a row of its own store, in which a collection has
   * changed.
   */
  private boolean copiesChangedCollection(AbstractValue entity, Store store, Invocation save) {
    return !entity.alternatives().stream().anyMatch(each -> loaded.isTracked(each, save.state()))
        && Checks.among(Sources.of(entity, save.state()), save.state()).stream()
            .anyMatch(
                read -> read.store().is(store) && reporter.ledger().hasChangedCollectionIn(read));
  }

  private AbstractValue delete(Target target, Optional<JavaType> entity, Invocation invocation) {
    callbacks.attach(entity, EntityCallbacks.Change.DELETE, invocation);
    Deletion deletion = new Deletion(target.storeOf(entity), entity, invocation);
    AbstractValue result =
        target.waits().isEmpty() ? deletion.result() : invocation.derivedResult();
    deletion.noteRemoval();
    reporter.writes(deletion.write(), EffectReporter.callOf(invocation), invocation);
    // Once the first row of a query is gone, a retry finds the next.
    boolean takesFirst =
        Checks.among(Sources.ofAll(invocation.arguments(), invocation.state()), invocation.state())
            .stream()
            .anyMatch(query ->
                query.store().is(target.storeOf(entity))
                    && LibraryName.LIMITING_FINDER.matches(query.call()));
    return happens(
        target,
        takesFirst ? WriteDescription.unknown(Basis.CODE) : WriteDescription.set(),
        result,
        invocation);
  }

  /** The template of Spring Data JDBC takes the class of the entity after the id. */
  private Optional<AbstractValue> onAggregates(Target target, Invocation call) {
    if (!call.typeName().contains(".JdbcAggregate") || call.arguments().isEmpty()) {
      return Optional.empty();
    }
    AbstractValue given = call.arguments().getFirst();
    Optional<JavaType> type =
        call.lastArgument().flatMap(AbstractValue::text).map(call.frame().type()::named);
    return switch (call.method()) {
      case "deleteById", "deleteAllById", "deleteAll" ->
          ValueOrigins.ofContent(given, call.state()).isUntraced()
              ? Optional.empty()
              : Optional.of(delete(target, type.or(entityIn(given, call)::typeIfOpaque), call));
      case "update", "updateAll", "saveAll", "insertAll" ->
          Optional.of(
              save(target, call.method(), entityIn(given, call), Optional.empty(), given, call));
      case "delete" ->
          type.filter(_ -> call.state().projectTypeOf(given).isPresent())
              .map(_ -> delete(target, type, call));
      case "findById" -> Optional.of(find(target, type, type, call));
      case "existsById" -> Optional.of(find(target, type, Optional.empty(), call));
      default -> Optional.empty();
    };
  }

  private Optional<AbstractValue> onManager(Target target, Invocation invocation) {
    AbstractValue entity = invocation.argumentOrOpaque(0);
    return switch (invocation.method()) {
      case "persist" ->
          Optional.of(
              save(
                  target,
                  invocation.method(),
                  entity,
                  Optional.empty(),
                  AbstractValue.opaque(),
                  invocation));
      case "merge", "save", "saveOrUpdate", "insert" ->
          Optional.of(
              save(target, invocation.method(), entity, Optional.empty(), entity, invocation));
      case "remove", "delete", "upsert" ->
          invocation.arguments().size() > 1
              ? Optional.empty()
              : Optional.of(
                  invocation.method().equals("upsert")
                      ? happens(target, WriteDescription.set(), AbstractValue.opaque(), invocation)
                      : delete(target, entity.typeIfOpaque(), invocation));
      case "find", "get" -> {
        // Elasticsearch takes the id before the class.
        AbstractValue named =
            target.kind() == EffectKind.DOCUMENT && invocation.method().equals("get")
                ? invocation.argumentOrOpaque(1)
                : entity;
        Optional<JavaType> type = named.text().map(invocation.frame().type()::named);
        yield Optional.of(find(target, type, type, invocation));
      }
      default -> Optional.empty();
    };
  }

  private static AbstractValue find(
      Target target,
      Optional<JavaType> entity,
      Optional<JavaType> resultType,
      Invocation invocation) {
    AbstractValue found = new Opaque(resultType, invocation.derivedResult().sources());
    String call = EffectReporter.callOf(invocation);
    return Checks.resultOf(
        Check.Kind.LOOKUP,
        call,
        target.storeOf(entity).alsoNamed(MongoCollections.namedBy(invocation)),
        found,
        invocation);
  }

  private Optional<AbstractValue> onRepository(RepositoryType repository, Invocation invocation) {
    String method = operation(repository, invocation);
    if (isMapped(repository, invocation) && !startsWith(method, ASKING)) {
      return Optional.empty();
    }
    if (repository.base().name().startsWith("org.springframework.") && startsWith(method, ASKING)) {
      loaded.detached().loaded(invocation);
    }
    if (repository.declared(invocation).isPresent()) {
      // Hibernate flushes before it runs a query on a table with pending changes.
      Replacements.flush(targetOf(repository).storeOf(repository.entity()), invocation.state());
    }
    Optional<AbstractValue> declared = queries.call(repository, invocation);
    if (declared.isPresent()) {
      return declared;
    } else if (Guess.ENTITY_SAVING_METHOD.matches(method) && !invocation.arguments().isEmpty()) {
      boolean inserts = repository.isOfMyBatis() && Set.of("save", "saveBatch").contains(method);
      return Optional.of(save(repository, inserts ? "insert" : method, invocation));
    } else if (startsWith(method, "delete", "remove")) {
      return Optional.of(delete(targetOf(repository), repository.entity(), invocation));
    } else if (startsWith(method, ASKING)) {
      return Optional.of(queries.ask(repository, invocation));
    } else if (INERT.contains(method) && repository.kind() == EffectKind.ENTITY) {
      return Optional.of(invocation.derivedResult());
    }
    boolean panache = repository.base().name().contains(".panache.");
    if (panache && method.equals("getEntityManager")) {
      return Optional.of(invocation.newObject("jakarta.persistence.EntityManager", Map.of()));
    }
    return panache && method.equals("update")
        ? update(
            targetOf(repository),
            repository.entity().map(JavaType::simpleName).orElse("entity"),
            invocation)
        : Optional.empty();
  }

  /** Returns the name of the method, or the name that its annotation stands for. */
  private static String operation(RepositoryType repository, Invocation invocation) {
    return repository.declared(invocation).stream()
        .flatMap(method -> method.owner().annotationTypes(method.declaration().annotations()))
        .filter(name -> name.startsWith("jakarta.data.") || name.startsWith("io.micronaut.data."))
        .map(Words::afterLastDot)
        .filter(LIFECYCLE::contains)
        .map(name -> name.toLowerCase(Locale.ROOT))
        .findFirst()
        .orElse(invocation.method());
  }

  /** A method that a mapper of MyBatis-Plus adds runs its own statement, whatever it is called. */
  private static boolean isMapped(RepositoryType repository, Invocation invocation) {
    return repository.isOfMyBatis() && repository.declared(invocation).isPresent();
  }

  private static boolean startsWith(String method, String... words) {
    return Stream.of(words).anyMatch(method::startsWith);
  }

  private AbstractValue save(RepositoryType repository, String operation, Invocation invocation) {
    if (repository.isOfMyBatis()) {
      repository.entity().flatMap(JavaType::symbol).ifPresent(mappings::keyByName);
    }
    AbstractValue saved = invocation.arguments().get(0);
    return save(
        targetOf(repository).through(repository.client(invocation)),
        operation,
        entityIn(saved, invocation),
        repository.entity(),
        saved,
        invocation);
  }

  /** Returns the argument, or one of its elements if it is a collection. */
  static AbstractValue entityIn(AbstractValue saved, Invocation invocation) {
    boolean several =
        invocation.method().contains("All")
            || invocation.method().contains("Batch")
            || !invocation.state().objects(saved, HeapObject.Sequence.class).isEmpty()
            || saved.typeIfOpaque().flatMap(JavaType::elementType).isPresent();
    return several ? Sequences.element(saved, invocation.state()) : saved;
  }

  private Target targetOf(EffectKind kind, JavaType template) {
    return new Target(kind, waits(template.name()), StoreClient.ofSpringData(template.name()));
  }

  private Target targetOf(RepositoryType repository) {
    return new Target(repository.kind(), waits(repository.base().name()), StoreClient.OTHER);
  }

  private AbstractValue happens(
      Target target, WriteDescription write, AbstractValue result, Invocation invocation) {
    String call = EffectReporter.callOf(invocation);
    if (target.waits().isEmpty()) {
      reporter.happens(target.kind(), call, write, invocation);
      return result;
    }
    Draft draft = Draft.empty();
    draft.call(call);
    draft.defer(target.kind(), write);
    reporter.awaitsSubscriber(draft, () -> write, invocation);
    boolean mutiny =
        target.waits().get().startsWith("io.quarkus.") || target.waits().get().contains(".mutiny.");
    return new CallObjects(invocation).created(mutiny ? UNI : MONO, draft);
  }
}

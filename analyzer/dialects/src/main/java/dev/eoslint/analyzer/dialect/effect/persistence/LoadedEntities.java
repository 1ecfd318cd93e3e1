package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CopiedValues;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.origin.Chance;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.persistence.EntityParts.Holder;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the fields of entities that a query returned. A field that is overwritten can guard a
 * retry; one that is calculated from its own value is the entity form of {@code SET x = x + ?}.
 */
public final class LoadedEntities implements LibrarySemantics, FlowTracker {

  private static final Set<String> EQUALITY = Set.of("equals", "equalsIgnoreCase");
  private static final Set<String> NUMBERS =
      Set.of("java.math.BigDecimal", "java.math.BigInteger", "java.lang.Math");

  /** A read-modify-write of a field that the database has yet to see. */
  private record Modified(Check column) implements PathFact {}

  /** A string field that was recomputed from its old value, as by {@code replace()}. */
  private record Edited(Check column) implements PathFact {}

  /** The row of a query, which the code has taken out of the persistence context. */
  private record Detached(Check query) implements PathFact {}

  /** A query as one entry point makes it. */
  private record Query(Site site, Optional<MethodSymbol> entryPoint) {
    Query(Check row, Invocation later) {
      this(row.site(), later.frame().entered().stream().findFirst());
    }
  }

  private final EntityMappings mappings;
  private final EntityParts parts;
  private final EffectReporter reporter;
  private final EntityCallbacks callbacks;
  private final Set<Check> savedExplicitly = new HashSet<>();

  /**
   * The queries of whose rows some path computes a field from its old value, or changes what they
   * select by. A fact of the path would not do, since a replayed call summary lacks it.
   */
  private final Set<Query> recomputed = new HashSet<>();

  private final DetachedEntities detached = new DetachedEntities();
  private final KeptValues kept = new KeptValues();
  private final PublishedRows published = new PublishedRows();
  private final CascadedChildren children;
  private final EmbeddedLists lists;
  private final SavedStatuses statuses;

  public LoadedEntities(
      EntityMappings mappings, EffectReporter reporter, EntityCallbacks callbacks) {
    this.callbacks = callbacks;
    this.mappings = mappings;
    this.reporter = reporter;
    this.parts = new EntityParts(mappings);
    this.children = new CascadedChildren(mappings, reporter);
    this.statuses = new SavedStatuses(reporter.doubts());
    this.lists = new EmbeddedLists(reporter.ledger());
  }

  PublishedRows published() {
    return published;
  }

  DetachedEntities detached() {
    return detached;
  }

  @Override
  public void observe(Invocation invocation) {
    detached.given(invocation);
    if (invocation.method().equals("detach") && invocation.typeName().endsWith(".EntityManager")) {
      parts
          .queryOf(invocation.argumentOrOpaque(0), invocation.state())
          .ifPresent(row -> invocation.state().addFact(new Detached(row)));
    }
    kept.observe(invocation);
    published.observe(invocation);
    children.observe(invocation);
    for (Check list : lists.observe(invocation)) {
      invocation.state().addFact(new Modified(list));
    }
    lists.accumulatedBy(invocation).ifPresent(map -> entryAccumulated(map, invocation));
  }

  private void entryAccumulated(Check collection, Invocation change) {
    boolean inPlace =
        change.receiver().stream()
            .flatMap(each -> each.alternatives().stream())
            .anyMatch(Opaque.class::isInstance);
    if (inPlace) {
      parts.ownerOf(collection).ifPresent(holder -> accumulated(collection, holder, change));
    } else {
      change.state().addFact(new Computed.Accumulated(collection));
    }
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return NUMBERS.contains(qualifiedName);
  }

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this, new PlainObjects(mappings));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return EQUALITY.contains(invocation.method()) && invocation.arguments().size() == 1
        ? invocation
            .receiver()
            .flatMap(left -> compared(left, invocation.arguments().get(0), invocation.state()))
        : arithmetic(invocation);
  }

  @Override
  public Optional<AbstractValue> compared(AbstractValue left, AbstractValue right, State state) {
    return statusTest(left, right, state).or(() -> statusTest(right, left, state));
  }

  private static Optional<AbstractValue> statusTest(
      AbstractValue value, AbstractValue other, State state) {
    if (!(value instanceof Opaque) || value.reply().isPresent()) {
      return Optional.empty();
    }
    Optional<String> status = StoredConstants.of(other, state);
    return status.isEmpty()
        ? Optional.empty()
        : Checks.among(value.sources(), state).stream()
            .reduce((earlier, later) -> later)
            .filter(read -> read.column().isPresent())
            .map(read ->
                Checks.resultOf(read.comparedWith(status.get()), value.saying(false), state));
  }

  /** Fields of opaque objects have no type, so {@code balance.add(x)} may have none either. */
  private Optional<AbstractValue> arithmetic(Invocation invocation) {
    boolean untyped =
        invocation
            .receiver()
            .filter(receiver -> receiver instanceof Opaque && invocation.type().isEmpty())
            .isPresent();
    if (!LibraryName.ARITHMETIC_METHOD.matches(invocation.method())
        || !(untyped || NUMBERS.contains(invocation.typeName()))) {
      return Optional.empty();
    }
    AbstractValue result = invocation.derivedResult();
    Set<Integer> label = computed(result, invocation.state());
    return label.isEmpty() ? Optional.empty() : Optional.of(result.withSources(label));
  }

  @Override
  public Set<Integer> computed(AbstractValue result, State state) {
    return Computed.label(result, state);
  }

  /** Labels what is read from a copy of a stored map as a value of that column. */
  @Override
  public AbstractValue modelledResult(Invocation call, AbstractValue result) {
    return result instanceof Opaque && EmbeddedCounters.readsEntry(call)
        ? lists
            .receiverOf(call)
            .map(map -> result.withSources(Set.of(Checks.label(map, call.state()))))
            .orElse(result)
        : result;
  }

  @Override
  public Set<Integer> fieldRead(Opaque owner, String field, State state) {
    Holder holder = holderOf(owner, field, state).orElse(null);
    if (holder == null) {
      return Set.of();
    }
    Check column = column(holder, owner, field);
    if (holder.prefix().isEmpty()) {
      children.read(column, holder.entity());
    }
    fieldOf(owner, field)
        .ifPresent(declared -> {
          parts.read(column, holder, declared);
          lists.read(column, declared.declaration());
        });
    return Set.of(Checks.label(column, state));
  }

  @Override
  public void fieldWritten(Invocation assignment) {
    holderOf(assignment.receiver().orElseThrow(), assignment.method(), assignment.state())
        .ifPresentOrElse(holder -> written(holder, assignment), () -> copyWritten(assignment));
  }

  /**
   * Notes that an object which was mapped from a row gets a value that comes from that row too. Its
   * columns are not told apart.
   */
  private void copyWritten(Invocation assignment) {
    State state = assignment.state();
    List<Check> operands = Checks.among(Sources.ofAll(assignment.arguments(), state), state);
    Checks.among(assignment.receiver().orElseThrow().sources(), state).stream()
        .filter(operands::contains)
        .forEach(row -> recomputed.add(new Query(row, assignment)));
  }

  private void written(Holder holder, Invocation assignment) {
    Check column = column(holder, assignment.receiver().orElseThrow(), assignment.method());
    boolean accumulates =
        (accumulates(column, assignment.arguments().get(0), assignment)
                && !isEdited(column, assignment.state()))
            || storesChangedCopy(column, assignment);
    if (!accumulates && isText(assignment) && dependsOnItself(column, assignment)) {
      assignment.state().addFact(new Edited(column));
    }
    detached.changed(column, holder.entity(), accumulates, atCaller(assignment, holder));
    boolean dirtyChecked = isDirtyChecked(holder, assignment);
    if (dirtyChecked) {
      StoreLog.writes(Write.of(column.store(), Write.Kind.COLUMN), atCaller(assignment, holder));
      callbacks.attach(
          Optional.of(JavaType.of(holder.entity())), EntityCallbacks.Change.SAVE, assignment);
    }

    boolean leavesQuery = !accumulates && leavesItsQuery(column, holder.row(), assignment);
    boolean losesCopy =
        CopiedValues.completes(column::equals, assignment.arguments(), assignment.state());
    boolean repeatable =
        !accumulates
            && !losesCopy
            && !isCalculatedElsewhere(column, assignment.state())
            && !Chance.isOn(assignment.state())
            && !Chance.isIn(assignment.arguments().get(0), assignment.state())
            && !dependsOnItself(column, assignment)
            && !leavesQuery;
    if (!repeatable) {
      recomputed.add(new Query(column, assignment));
    }
    boolean setsBack = repeatable && statuses.setsBack(column, assignment);
    if (!accumulates && dirtyChecked) {
      StoreLog.changesEntity(repeatable && !setsBack, atCaller(assignment, holder));
    }
    if (!accumulates) {
      Optional<String> value =
          StoredConstants.of(assignment.arguments().get(0), assignment.state());
      Write write = new Write(column.store(), Write.Kind.COLUMN, column.column(), value, Set.of());
      reporter.writes(write, EffectReporter.callOf(assignment), assignment);
      return;
    }
    accumulated(column, holder, assignment);
  }

  /** Notes a read-modify-write, which a later save or dirty checking completes. */
  private void accumulated(Check column, Holder holder, Invocation change) {
    change.state().addFact(new Modified(column));
    reporter.ledger().addChangeOfAmount(column);
    if (isDirtyChecked(holder, change)) {
      reporter.happensUnless(
          () -> savedExplicitly.contains(column),
          EffectKind.SQL,
          EffectReporter.callOf(change),
          describe(column),
          atCaller(change, holder));
    }
  }

  /**
   * Returns whether a column gets back a copy of its collection, or an object that was parsed from
   * its text, with a changed amount.
   */
  private static boolean storesChangedCopy(Check column, Invocation assignment) {
    State state = assignment.state();
    return Computed.accumulated(state)
            .anyMatch(amount ->
                amount.equals(column) || (amount.readsSameRowAs(column) && isText(assignment)))
        && Checks.among(Sources.ofAll(assignment.arguments(), state), state).contains(column);
  }

  /**
   * Returns whether this path has edited the same text column. That may have taken out what is now
   * appended, in which case a retry leaves the same text.
   */
  private static boolean isEdited(Check column, State state) {
    return state.allStatuses(Edited.class).stream()
        .map(Edited::column)
        .anyMatch(
            other -> other.column().equals(column.column()) && other.store().is(column.store()));
  }

  private static boolean isText(Invocation assignment) {
    return fieldOf(assignment.receiver().orElseThrow(), assignment.method())
        .filter(field -> field.declaration().type().simpleName().equals("String"))
        .isPresent();
  }

  /**
   * Returns whether a query by status has loaded the row, and may find another after this write. If
   * the code leaves other rows behind, it also notes that the query stops no retry.
   */
  private boolean leavesItsQuery(Check column, Check row, Invocation assignment) {
    Write write =
        new Write(column.store(), Write.Kind.COLUMN, column.column(), Optional.empty(), Set.of());

    if (row.findsBy(column.column().orElseThrow())) {
      // Only a value from the record can be the one that the row was found by.
      return !ValueOrigins.of(assignment.arguments().get(0), assignment.state()).isOfRecord();
    } else if (row.kind() != Check.Kind.STATE_LOOKUP || !write.affects(row)) {
      return row.kind() != Check.Kind.LOOKUP && row.kind() != Check.Kind.STATE_LOOKUP;
    }
    Optional<SelectedRows> selected = SelectedRows.of(row, assignment);
    if (selected.filter(rows -> !rows.areAllChangedBy(assignment)).isPresent()) {
      StoreLog.leavesRowsOf(row, assignment);
    }
    return selected.filter(rows -> rows.areSkippedAfter(assignment)).isEmpty();
  }

  /**
   * Returns whether this path has calculated the same column in another object, from which the
   * value may be copied.
   */
  private static boolean isCalculatedElsewhere(Check column, State state) {
    return Stream.concat(
            state.allStatuses(Modified.class).stream().map(Modified::column),
            Computed.accumulated(state))
        .anyMatch(
            other -> other.column().equals(column.column()) && other.store().mayBe(column.store()));
  }

  /**
   * Returns whether a field gets a value that comes from itself. A collection is judged by what is
   * done to it.
   */
  private boolean dependsOnItself(Check column, Invocation assignment) {
    State state = assignment.state();
    return column.kind() != Check.Kind.UNTRACKED
        && Checks.among(Sources.of(assignment.arguments().get(0), state), state).contains(column)
        && !kept.isUnchangedIn(assignment.arguments().get(0), column, state)
        && !IdempotencyNames.isBookkeeping(column.column().orElseThrow());
  }

  private static boolean accumulates(Check column, AbstractValue value, Invocation write) {
    return Computed.operandsOf(List.of(value), write.state()).anyMatch(column::equals)
        && !IdempotencyNames.isBookkeeping(column.column().orElseThrow());
  }

  private static Invocation atCaller(Invocation change, Holder holder) {
    return atCaller(
        change,
        Stream.concat(change.type().flatMap(JavaType::symbol).stream(), Stream.of(holder.entity()))
            .flatMap(type -> type.lineage().stream())
            .toList());
  }

  /** Moves a change in a method of an entity to the line that calls the entity. */
  static Invocation atCaller(Invocation assignment, TypeSymbol changed) {
    return atCaller(assignment, changed.lineage());
  }

  private static Invocation atCaller(Invocation assignment, List<TypeSymbol> entity) {
    Frame frame = assignment.frame();
    Site site = assignment.site();
    for (int depth = 1;
        depth <= Math.min(frame.path().size(), frame.entered().size())
            && entity.contains(frame.entered().get(frame.entered().size() - depth).owner());
        depth++) {
      site = frame.path().get(frame.path().size() - depth).site();
    }
    return new Invocation(
        site,
        assignment.type(),
        assignment.receiver(),
        assignment.method(),
        assignment.arguments(),
        assignment.state(),
        frame,
        assignment.engine());
  }

  /** Returns the read-modify-write that saving {@code entity} completes, if there is one. */
  Optional<WriteDescription> saved(AbstractValue entity, Store store, Invocation save) {
    State state = save.state();
    children.saved(store, state);
    statuses.saved(entity, store, save);
    List<Check> modified =
        state.allStatuses(Modified.class).stream()
            .map(Modified::column)
            .filter(column ->
                entity.alternatives().stream()
                    .flatMap(each -> parts.queryOf(each, state).stream())
                    .anyMatch(column::readsSameRowAs))
            .toList();
    savedExplicitly.addAll(modified);
    Stream<Check> copied =
        state.objects(entity, Instance.class).stream()
            .flatMap(copy -> copy.fields().entrySet().stream())
            .flatMap(field ->
                Computed.operandsOf(List.of(field.getValue()), state)
                    .filter(read ->
                        read.store().is(store)
                            && read.column().equals(Optional.of(field.getKey()))
                            && accumulates(read, field.getValue(), save)));
    List<Check> changed =
        Stream.of(modified.stream(), copied, accumulatedInCopy(entity, store, state))
            .flatMap(columns -> columns)
            .toList();
    changed.forEach(reporter.ledger()::addChangeOfAmount);
    return changed.stream().findFirst().map(LoadedEntities::describe);
  }

  /**
   * Returns the amounts that a new entity gets from a domain object, in which the code has changed
   * them.
   */
  private static Stream<Check> accumulatedInCopy(AbstractValue entity, Store store, State state) {
    return Computed.accumulated(state)
        .filter(amount -> amount.store().is(store))
        .filter(amount ->
            state.objects(entity, Instance.class).stream()
                .flatMap(copy -> copy.fields().values().stream())
                .anyMatch(value -> Computed.readsIn(value, state).contains(amount)));
  }

  /**
   * Returns whether a retry may give a field of a loaded entity another value, or load another row.
   */
  boolean mayDifferInRetry(AbstractValue entity, Invocation save) {
    return entity.alternatives().stream()
        .flatMap(each -> parts.queryOf(each, save.state()).stream())
        .anyMatch(row ->
            recomputed.contains(new Query(row, save))
                || Checks.made(save.state()).stream()
                    .anyMatch(
                        read -> read.site().equals(row.site()) && lists.mayChangeAgain(read)));
  }

  /** Returns whether the assignments to {@code entity} were already recorded one by one. */
  boolean isTracked(AbstractValue entity, State state) {
    return parts.queryOf(entity, state).isPresent();
  }

  /**
   * Returns whether a retry finds the same row and gives its fields the same values. It may not if
   * the query selects by a status that changes, if a field depends on its old value, or if a
   * collection was touched.
   */
  boolean isOnlyOverwritten(AbstractValue entity, Invocation save) {
    State state = save.state();
    return entity.references().isEmpty()
        && parts
            .queryOf(entity, state)
            .filter(row -> row.kind() == Check.Kind.LOOKUP || row.kind() == Check.Kind.STATE_LOOKUP)
            .filter(row -> !recomputed.contains(new Query(row, save)))
            .filter(row ->
                Checks.made(state).stream()
                    .noneMatch(read ->
                        read.kind() == Check.Kind.UNTRACKED
                            && read.site().equals(row.site())
                            && !lists.isSameInRetry(read)))
            .isPresent();
  }

  /**
   * Returns whether a new object holds the fields of a row, of which none is calculated from its
   * old value and no collection has changed.
   */
  boolean isOnlyCopied(Check row, AbstractValue copy, Invocation save) {
    return !recomputed.contains(new Query(row, save))
        && !reporter.ledger().hasChangedCollectionIn(row)
        && Computed.operandsOf(List.of(copy), save.state())
            .allMatch(read -> read.column().filter(IdempotencyNames::isBookkeeping).isPresent());
  }

  private static WriteDescription describe(Check column) {
    return WriteDescription.set().rewriting(column.column().map(name -> "'" + name + "'"));
  }

  /** Returns where a field is stored, unless it is transient. */
  private Optional<Holder> holderOf(AbstractValue owner, String field, State state) {
    return fieldOf(owner, field).filter(it -> it.declaration().isTransient()).isPresent()
        ? Optional.empty()
        : parts.holderOf(owner, state);
  }

  /** Returns the check of a field. A collection changes in place, which no assignment shows. */
  private static Check column(Holder holder, AbstractValue owner, String field) {
    boolean collection =
        fieldOf(owner, field)
            .filter(it -> !it.declaration().type().arguments().isEmpty())
            .isPresent();
    return holder.column(field, collection ? Check.Kind.UNTRACKED : Check.Kind.LOOKUP);
  }

  private static Optional<TypeSymbol.FieldSymbol> fieldOf(AbstractValue owner, String name) {
    return owner.typeIfOpaque().flatMap(JavaType::symbol).flatMap(type -> type.field(name));
  }

  private static boolean isDirtyChecked(Holder holder, Invocation change) {
    return holder.entity().declaration().annotation("Entity").isPresent()
        && UnitOfWork.around(change.frame()).isPresent()
        && !change.state().allStatuses(Detached.class).contains(new Detached(holder.row()));
  }
}

package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.EntityEdit;
import dev.eoslint.analyzer.facts.CallMeanings.EntitySave;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.CallMeanings.UnsavedChange;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.facts.SynchronizedTransactions;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.EntityChange;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Tells the model checker which calls check and write which stores. It answers no call. */
public final class StoreLog implements CallObserver {

  private static final Set<String> SCALAR_TYPES = Set.of("boolean", "Boolean", "int", "long");

  private final FactCollector facts;
  private final GuardLedger ledger;
  private final StoreNames names = new StoreNames();
  private final KeySpaces keySpaces = new KeySpaces();
  private final MissedMarks missedMarks = new MissedMarks();

  public StoreLog(FactCollector facts, GuardLedger ledger) {
    this.facts = facts;
    this.ledger = ledger;
  }

  /** Says that {@code result} of {@code call} answers {@code check}. */
  public static void checks(Check check, AbstractValue result, Invocation call) {
    checks(
        check,
        check
            .column()
            .filter(name ->
                name.chars().allMatch(Character::isJavaIdentifierPart)
                    && Character.isLetter(name.charAt(0)))
            .orElse(""),
        result,
        call);
  }

  /**
   * Says that {@code result} answers {@code check}, and is the value of the column or entry {@code
   * returned}.
   */
  public static void checks(Check check, String returned, AbstractValue result, Invocation call) {
    // Nothing is known of an external inbox, so nothing can be said against it.
    if (check.kind() != Check.Kind.UNTRACKED || check.store().domain().isPresent()) {
      call.engine()
          .semantics(StoreLog.class)
          .forEach(log -> log.add(check, returned, result, call));
    }
  }

  /** Says which parameters earlier calls have bound to the query that {@code call} runs. */
  public static void asksWith(List<AbstractValue> parameters, Invocation call) {
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> log.ledger.addParameters(parameters, call));
  }

  /** Says with which constants the keys of a statement start, by column, before it is logged. */
  public static void prefixesKeys(Store store, Map<String, String> prefixes, Invocation call) {
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> log.keySpaces.add(store, Place.of(call.site(), call.frame()), prefixes));
  }

  /** Says that {@code call} changes a store. */
  public static void writes(Write write, Invocation call) {
    call.engine().semantics(StoreLog.class).forEach(log -> log.add(write, call));
  }

  /** Says which row {@code call} inserts. */
  public static void inserts(Store store, Replacements.NewRow row, Invocation call) {
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> log.missedMarks.add(store, row, call.state()));
  }

  /** Says why {@code guard} may not stop a retry, if there is a reason once all code has run. */
  public static void doubtsGuard(Supplier<Optional<String>> reason, Invocation guard) {
    tell((meanings, place) -> meanings.doubtsGuard(place, reason), guard);
  }

  /** Says that {@code call} adds to columns, which marks no record as processed. */
  public static void changesAmount(Store store, WriteDetails details, Invocation call) {
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> log.add(store, Step.Change.AMOUNT, false, details, call));
  }

  /**
   * Says that dirty checking writes what {@code assignment} sets, if that may be in a Kafka
   * transaction.
   */
  public static void changesEntity(boolean repeatable, Invocation assignment) {
    boolean ofSender = !KafkaTransactions.surround(assignment);
    List<Site> begins =
        ofSender
            ? SynchronizedTransactions.boundariesAround(assignment.frame()).stream()
                .map(TransactionBoundary::site)
                .toList()
            : KafkaTransactions.beginsAround(assignment.state(), assignment.frame());
    if (!begins.isEmpty()) {
      String field =
          assignment.type().map(type -> type.simpleName() + ".").orElse("") + assignment.method();
      EntityChange change =
          new EntityChange(assignment.site(), field, repeatable, ofSender, begins);
      assignment.engine().semantics(StoreLog.class).forEach(log -> log.facts.see(change));
    }
  }

  /** Says that the sources do not show whether a unique key stops a copy of {@code insert}. */
  public static void assumesKey(Invocation insert) {
    tell(CallMeanings::assumesKey, insert);
  }

  /** Says by which values a statement finds its rows. */
  public static void findsRowsBy(List<AbstractValue> keys, Invocation statement) {
    tell((meanings, place) -> meanings.findsRowsBy(place, keys), statement);
  }

  /** Says that the key of {@code insert} has a value that may differ in a retry. */
  public static void doubtsKey(Invocation insert) {
    tell(CallMeanings::doubtsKey, insert);
    insert.engine().semantics(StoreLog.class).forEach(log -> log.ledger.addUntracedKey(insert));
  }

  /** Says that the code takes only some rows out of {@code query}, so that a retry finds others. */
  public static void leavesRowsOf(Check query, Invocation write) {
    write
        .engine()
        .semantics(StoreLog.class)
        .forEach(log -> {
          log.ledger.addPartlyChanged(query);
          log.facts.trace().meanings().leavesRowsOf(query.site());
        });
  }

  /** Says that {@code save} gives an id to a new entity whose ids are generated. */
  public static void losesId(Invocation save) {
    tell(CallMeanings::losesId, save);
  }

  /** Says that a failure of {@code write} keeps its transaction from committing. */
  public static void marksRollbackOnly(Invocation write) {
    tell(CallMeanings::marksRollbackOnly, write);
  }

  /** Says that {@code assignment} changes an entity that {@code query} has loaded. */
  public static void editsEntity(TypeSymbol entity, Place query, Invocation assignment) {
    EntityEdit edit = new EntityEdit(Occurrence.of(assignment), entity, query);
    tell((meanings, place) -> meanings.edits(edit), assignment);
  }

  /** Says that a call saves an entity, whose class may be unknown. */
  public static void savesEntity(Optional<TypeSymbol> entity, Invocation save) {
    tell((meanings, place) -> meanings.saves(new EntitySave(Occurrence.of(save), entity)), save);
  }

  static void rejects(Rejection how, Invocation insert) {
    tell((meanings, place) -> meanings.rejects(place, how), insert);
  }

  /** Returns how a duplicate of {@code insert} fails, as far as its client is known. */
  static Rejection rejectionOf(Invocation insert) {
    Place place = Place.of(insert.site(), insert.frame());
    return insert.engine().semantics(StoreLog.class).stream()
        .flatMap(log -> log.facts.trace().meanings().rejectionAt(place).stream())
        .findFirst()
        .orElse(Rejection.PLAIN);
  }

  static void insertsUnchecked(CallMeanings.UncheckedInsert how, Invocation insert) {
    tell((meanings, place) -> meanings.insertsUnchecked(place, how), insert);
  }

  private static void tell(BiConsumer<CallMeanings, Place> fact, Invocation call) {
    Place place = Place.of(call.site(), call.frame());
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> fact.accept(log.facts.trace().meanings(), place));
  }

  /** Says that {@code place} changes an entity that only a later save would write. */
  public static void changesDetached(
      Place place, Supplier<Optional<UnsavedChange>> change, Invocation call) {
    call.engine()
        .semantics(StoreLog.class)
        .forEach(log -> log.facts.trace().meanings().changesDetached(place, change));
  }

  private void add(Check check, String returned, AbstractValue result, Invocation call) {
    Supplier<String> store = nameOf(check.store(), call);
    ledger.addCheck(check, call);
    boolean scalar =
        Guess.SCALAR_RESULT_METHOD.matches(call.method())
            || result
                .typeIfOpaque()
                .filter(type -> SCALAR_TYPES.contains(type.simpleName()))
                .isPresent();
    call.engine().semantics(UnreadLookups.class).forEach(it -> it.addLookup(check, scalar, call));
    CallMeanings meanings = facts.trace().meanings();
    meanings.happens(call.site(), call.frame());
    if (check.isLookup()) {
      doubtsGuard(() -> missedMarks.doubtOf(new Place(check.site(), check.path())), call);
    }
    meanings.checks(
        Place.of(call.site(), call.frame()),
        () ->
            ledger.isUndoneByAbort(check)
                ? Optional.empty()
                : Optional.of(
                    new Step.Check(
                        store.get(),
                        check.kind() == Check.Kind.CLAIM || check.kind() == Check.Kind.UNTRACKED,
                        check.kind() == Check.Kind.STATE_LOOKUP,
                        scalar,
                        check.column().orElse(""),
                        ledger.guards(check),
                        ledger.marksOf(check),
                        returned,
                        check.selection())));
  }

  private void add(Write write, Invocation call) {
    Step.Change change =
        switch (write.kind()) {
          case DELETE -> Step.Change.DELETE;
          case COLUMN -> Step.Change.PUT;
          case ROW -> write.assigned().isEmpty() ? Step.Change.PUT : Step.Change.UPDATE;
          case UNIQUE_ROW ->
              write.assigned().isEmpty() ? Step.Change.INSERT_UNIQUE : Step.Change.UPDATE;
        };
    call.engine().semantics(UnreadLookups.class).forEach(it -> it.addWrite(write.store(), call));
    add(write.store(), change, write.kind() == Write.Kind.COLUMN, write.details(), call);
  }

  private void add(
      Store store, Step.Change change, boolean bySetter, WriteDetails details, Invocation call) {
    Supplier<String> name = nameOf(store, call);
    facts
        .trace()
        .meanings()
        .writes(
            Place.of(call.site(), call.frame()),
            () -> new Step.Write(name.get(), change, bySetter, details));
  }

  /** Returns the name of the store of a call, which is only known once all code has run. */
  private Supplier<String> nameOf(Store store, Invocation call) {
    Place place = Place.of(call.site(), call.frame());
    names.add(store);
    keySpaces.add(store, place, Map.of());
    return () -> names.of(store) + keySpaces.suffixOf(store, place);
  }
}

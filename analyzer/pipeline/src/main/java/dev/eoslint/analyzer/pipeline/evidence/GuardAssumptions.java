package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.dialect.effect.guard.UnitOfWork;
import dev.eoslint.analyzer.facts.CallMeanings;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.PollLoop;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists what a verdict assumes when it says that repeating a side effect is harmless, because the
 * effect is idempotent or has a duplicate check. Examples are that a key is unique in the database,
 * and that no second consumer races with the check.
 */
record GuardAssumptions(FlowCode code, Effect effect, Event event) {

  /** Returns nothing if {@code found} already shows or suspects a duplicate. */
  Grounds given(Grounds found) {
    boolean absorbed =
        effect.repetition() == Effect.Repetition.SAME_END_STATE || !guards().isEmpty();
    if (!absorbed
        || found.shows(Grounds.Harm.DUPLICATE)
        || found.shows(Grounds.Harm.REPETITION)
        || found.gaps().stream().anyMatch(gap -> gap.doubt() == Grounds.Doubt.DUPLICATE)) {
      return Grounds.NONE;
    }
    List<Step.Check> checks = checks();
    return Grounds.all(
        Stream.of(
                untracedKeys(),
                overwriteApart(),
                new OwnConnection(code, effect, event).gaps(),
                uniqueKeys(checks),
                noRace(checks),
                conditions(checks),
                unseenChecks(),
                oneTransaction())
            .flatMap(each -> each));
  }

  /** An idempotent effect needs none of its guards. */
  private List<IdempotencyEvidence> guards() {
    return effect.repetition() == Effect.Repetition.SAME_END_STATE
        ? List.of()
        : effect.evidence().stream().filter(IdempotencyEvidence::accepted).toList();
  }

  private CallMeanings meanings() {
    return code.trace().meanings();
  }

  private boolean isGuardedAt(Site site) {
    return guards().stream().anyMatch(guard -> guard.site().equals(site));
  }

  private List<Step.Check> checks() {
    return meanings()
        .accesses()
        .filter(place -> isGuardedAt(place.site()))
        .flatMap(place -> meanings().checkAt(place).stream())
        .toList();
  }

  private static boolean isChecked(Step.Write write, List<Step.Check> checks) {
    return checks.stream().anyMatch(check -> check.store().equals(write.store()));
  }

  /** The insert is the guard, is what a guard looks for, or is itself an upsert. */
  private boolean restsOn(Place insert, List<Step.Check> checks) {
    return isGuardedAt(insert.site())
        || meanings().writeAt(insert).filter(write -> isChecked(write, checks)).isPresent()
        || (guards().isEmpty() && insert.site().equals(effect.site()));
  }

  /** A sender has no record to take a key from, and stored offsets are keyed by the partition. */
  private Stream<Grounds> untracedKeys() {
    if (code.onlyProduces()
        || isSkippedByCheck()
        || code.loop().flatMap(PollLoop::consumer).filter(it -> it.keepsPositions()).isPresent()) {
      return Stream.empty();
    }
    return meanings()
        .insertsWithUntracedKey()
        .filter(insert ->
            restsOn(insert, List.of())
                || (insert.site().equals(effect.site())
                    && guards().stream()
                        .allMatch(guard -> guard.kind() == IdempotencyEvidence.Kind.KEY)))
        .map(insert ->
            Grounds.open(
                Grounds.GapKind.UNTRACED_KEY,
                Grounds.Doubt.DUPLICATE,
                insert.site(),
                "The key of this write is not seen to come from the record, so a retry may use another.",
                code.trace().handling().retriesCopies()
                    ? "Fill the key with an id from the event."
                    : "Fill the key from the record: an event id, or topic-partition-offset."));
  }

  /**
   * Returns whether a proven check keeps a retry from the write, so that its own key is not needed.
   */
  private boolean isSkippedByCheck() {
    return effect.repetition() == Effect.Repetition.SAME_END_STATE
        ? provenChecks().anyMatch(this::commitsWithMarksOf)
        : provenChecks().findAny().isPresent();
  }

  private Stream<Site> provenChecks() {
    return effect.evidence().stream()
        .filter(guard ->
            guard.accepted()
                && guard.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK
                && guard.grounds().isPresent())
        .map(IdempotencyEvidence::site)
        .filter(check -> !check.equals(effect.site()));
  }

  /**
   * Doubts an overwrite that is only safe while its check stops each retry, and that leaves the
   * transaction of that check. The search takes any repeat of an overwrite to be harmless.
   */
  private Stream<Grounds> overwriteApart() {
    boolean leaves =
        effect.repetition() == Effect.Repetition.SAME_END_STATE
            && effect.grounds().isEmpty()
            && isRelational()
            && provenChecks()
                .flatMap(check -> code.trace().calls().at(check))
                .anyMatch(check -> UnitOfWork.around(check.frame()).isPresent())
            && provenChecks().noneMatch(this::commitsWithMarksOf);
    return leaves
        ? Stream.of(
            Grounds.open(
                Grounds.Doubt.DUPLICATE,
                effect.site(),
                "This write does not commit with its duplicate check, and a retry may store other data.",
                "Make the write in the transaction of the check."))
        : Stream.empty();
  }

  /**
   * Returns whether the write is in one transaction with a write that {@code check} looks for. An
   * insert whose duplicate is caught is its own mark.
   */
  private boolean commitsWithMarksOf(Site check) {
    Optional<UnitOfWork> unit = UnitOfWork.around(event.frame());
    String database = meanings().databaseAt(Place.of(event.site(), event.frame()));
    List<Step.Check> checks =
        meanings()
            .accesses()
            .filter(place -> place.site().equals(check))
            .flatMap(place -> meanings().checkAt(place).stream())
            .toList();
    return isRelational()
        && unit.isPresent()
        && meanings()
            .accesses()
            .filter(place ->
                meanings()
                    .writeAt(place)
                    .filter(it -> isChecked(it, checks) || place.site().equals(check))
                    .isPresent())
            .filter(mark -> mayBeSame(meanings().databaseAt(mark), database))
            .anyMatch(mark ->
                code.trace().calls().at(mark).stream()
                    .map(call -> UnitOfWork.around(call.frame()))
                    .allMatch(unit::equals));
  }

  /** A database that is not known has an empty name. */
  private static boolean mayBeSame(String database, String other) {
    return database.isEmpty() || other.isEmpty() || database.equals(other);
  }

  private Stream<Grounds> uniqueKeys(List<Step.Check> checks) {
    return meanings()
        .insertsWithAssumedKey()
        .filter(insert -> restsOn(insert, checks))
        .map(insert ->
            Grounds.assumed(
                insert.site(),
                "A unique key stops a second copy of this row. The table's schema is not in the sources."));
  }

  /** A lookup does not stop a second consumer, unless a unique insert then rolls its work back. */
  private Stream<Grounds> noRace(List<Step.Check> checks) {
    boolean onlyLookups =
        !checks.isEmpty()
            && checks.stream().noneMatch(Step.Check::claims)
            && guards().stream()
                .allMatch(guard -> guard.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK);
    boolean rolledBack =
        onlyLookups
            && isRelational()
            && meanings()
                .accesses()
                .flatMap(place -> meanings().writeAt(place).stream())
                .anyMatch(it -> it.change() == Step.Change.INSERT_UNIQUE && isChecked(it, checks));
    return guards().stream()
        .filter(guard -> onlyLookups && !rolledBack)
        .limit(1)
        .map(guard ->
            Grounds.assumed(
                guard.site(), "Two consumers never pass this check for the same event at once."));
  }

  /**
   * The search gives each record a row of its own, so it never sees one undo the mark of another.
   */
  private Stream<Grounds> conditions(List<Step.Check> checks) {
    boolean testsColumn = checks.stream().anyMatch(check -> !check.column().isEmpty());
    return guards().stream()
        .filter(guard -> testsColumn || guard.kind() == IdempotencyEvidence.Kind.COLUMN_CONDITION)
        .limit(1)
        .map(guard ->
            Grounds.assumed(
                guard.site(),
                "No later record lets an earlier one pass this condition again, as it would if the field held only the last id."));
  }

  private Stream<Grounds> unseenChecks() {
    return guards().stream()
        .filter(guard ->
            guard.domain().isEmpty() && guard.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK)
        .map(guard ->
            Grounds.assumed(
                guard.site(),
                "This check, whose store is not seen, remembers a record if and only if its work is done."));
  }

  /** A mark and the work that it guards only commit together in one transaction of one database. */
  private Stream<Grounds> oneTransaction() {
    if (!isRelational()
        || guards().stream().allMatch(guard -> guard.site().equals(effect.site()))) {
      return Stream.empty();
    } else if (Transactions.around(event.frame()).database().isEmpty()) {
      return sessionUnderSpring().stream()
          .map(opened ->
              Grounds.assumed(
                  opened,
                  "This session is one transaction. It is not if Spring manages its connection and the pool has auto-commit on."));
    }
    return meanings()
        .accesses()
        .filter(place -> place.site().equals(effect.site()) || isGuardedAt(place.site()))
        .filter(meanings()::hasUnknownDatabase)
        .map(Place::site)
        .sorted()
        .map(call ->
            Grounds.assumed(
                call,
                "Of the application's databases, this call goes to that of the transaction."));
  }

  private Optional<Site> sessionUnderSpring() {
    return code.trace()
        .calls()
        .sitesOf("SqlSessionFactory.openSession")
        .filter(any ->
            event
                .frame()
                .method()
                .filter(it ->
                    it.owner().project().mentions("org.springframework", "org.mybatis.spring"))
                .isPresent())
        .min(Site::compareTo);
  }

  private boolean isRelational() {
    return effect.kind().domain() == FailureDomain.RELATIONAL_DATABASE;
  }
}

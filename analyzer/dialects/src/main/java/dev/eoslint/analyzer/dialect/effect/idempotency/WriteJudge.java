package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.IdempotencyEvidence.Kind;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides what a retry of a write does, in the same way for every library. */
public final class WriteJudge {
  /**
   * The evidence that an insert gives for itself. It takes effect only if the insert runs again.
   */
  private static final Set<Kind> OF_VIOLATION =
      Set.of(
          Kind.REJECTING_INSERT, Kind.UNIQUE_COLUMN, Kind.CAUGHT_VIOLATION, Kind.DUPLICATE_CHECK);

  private final WriteDescription write;
  private final List<IdempotencyEvidence> evidence;

  private WriteJudge(WriteDescription write) {
    this.write = write;
    this.evidence =
        Stream.concat(
                write.idempotencyKeys().stream().map(WriteJudge::evidenceOf),
                write.guards().stream())
            .distinct()
            .toList();
  }

  public static Judgement judge(WriteDescription write) {
    return new WriteJudge(write).judge();
  }

  /** Judges a write with what the code around it is said to ensure. */
  public static Judgement judge(WriteDescription write, Assurances given) {
    Judgement alone = judge(write);
    boolean adds = alone.repetition() == Repetition.ADDS_ANOTHER_EFFECT;
    List<IdempotencyEvidence> declaration =
        List.of(
            new IdempotencyEvidence(
                given.site(), "the settings declare it safe to repeat", true, Kind.DECLARED));
    if (!adds && given.declared()) {
      return judge(write.basedOn(Basis.CODE).guardedBy(declaration));
    } else if (given.declaredForStore()) {
      return judge(write.guardedBy(declaration));
    } else if (adds && given.commitsWithInbox()) {
      return judge(WriteDescription.unknown(Basis.SEEMS_REPEATABLE).guardedBy(alone.evidence()));
    }
    boolean warns =
        adds
            || !Set.of(Basis.CODE, Basis.SEEMS_REPEATABLE, Basis.GIVEN_KEY).contains(alone.basis());
    return warns && given.inbox()
        ? judge(
            WriteDescription.like(alone.repetition(), alone.reason(), Basis.UNKNOWN_GUARD)
                .guardedBy(alone.evidence()))
        : alone;
  }

  /** Returns whether none of its guards keeps a retry from running the insert at {@code site}. */
  public static boolean runsAgain(Site site, List<IdempotencyEvidence> guards) {
    return guards.stream()
        .filter(IdempotencyEvidence::accepted)
        .allMatch(guard -> isOwn(guard, site) && OF_VIOLATION.contains(guard.kind()));
  }

  /** A reactive insert takes effect at the end of its chain, as in {@code insert(row).block()}. */
  private static boolean isOwn(IdempotencyEvidence guard, Site effect) {
    return guard.site().equals(effect)
        || (guard.kind() == Kind.REJECTING_INSERT && Syntax.startTogether(guard.site(), effect));
  }

  /** Returns whether a retry violates a unique key, and no handler expects that. */
  public static boolean failsOnRetry(
      Site site, Repetition repetition, List<IdempotencyEvidence> guards) {
    return (repetition == Repetition.ADDS_OR_FAILS || has(Kind.UNIQUE_COLUMN, guards))
        && !has(Kind.CAUGHT_VIOLATION, guards)
        && runsAgain(site, guards);
  }

  private static boolean has(Kind kind, List<IdempotencyEvidence> guards) {
    return guards.stream().anyMatch(guard -> guard.kind() == kind);
  }

  private Judgement judge() {
    if (write.rewritten().isPresent()) {
      return judgement(
          Repetition.ADDS_ANOTHER_EFFECT,
          "a retry applies the change to %s again".formatted(write.rewritten().get()),
          Basis.CODE);
    }
    return switch (write.operation()) {
      case READ -> harmless(Repetition.READS_ONLY, "it only reads");
      case SET -> sameState();
      case UPSERT, INSERT -> creation();
      case ADD -> guardable(Repetition.ADDS_ANOTHER_EFFECT, write.harm());
      case UNKNOWN -> undecided();
    };
  }

  /** A retry creates a copy unless one of the keys has the same value again. */
  private Judgement creation() {
    if (write.keys().isEmpty()) {
      return write.harm().isEmpty()
          ? guardable(
              Repetition.ADDS_OR_FAILS, "a retry inserts a second row or fails on the first one")
          : guardable(Repetition.ADDS_ANOTHER_EFFECT, write.harm());
    } else if (write.keys().stream().allMatch(key -> key.origins().changesOnRetry())) {
      WriteDescription.Key key = write.keys().get(0);
      return guardable(Repetition.ADDS_ANOTHER_EFFECT, key.harm().apply(key.origins().cause()));
    }
    return write.operation() == WriteOperation.UPSERT
        ? sameState()
        : guardable(Repetition.ADDS_OR_FAILS, "a retry fails on the row of the first attempt");
  }

  /**
   * A key on a request that is only partly seen settles the finding, though it proves no verdict.
   */
  private Judgement undecided() {
    boolean keyed = usableKeys().findAny().isPresent();
    return new Judgement(
        Repetition.UNDECIDED,
        "the sources do not say what a retry does",
        keyed ? write.guards() : evidence,
        keyed ? Basis.CODE : write.basis(),
        false,
        Optional.empty(),
        write.secondRun().answer(),
        violation(Repetition.UNDECIDED).map(SecondRun.Conflict::rejection));
  }

  private Judgement sameState() {
    return harmless(Repetition.SAME_END_STATE, "a retry leaves the same state");
  }

  private Judgement harmless(Repetition repetition, String reason) {
    return new Judgement(
        repetition,
        reason,
        write.guards().stream().filter(guard -> guard.kind() == Kind.DECLARED).toList(),
        write.basis(),
        isUntraced(),
        Optional.of(PassGrounds.OfCall.SAME_STATE)
            .filter(any ->
                repetition == Repetition.SAME_END_STATE
                    && write.basis() == Basis.CODE
                    && !isUntraced()),
        write.secondRun().answer(),
        Optional.empty());
  }

  private Judgement guardable(Repetition repetition, String reason) {
    return judgement(repetition, reason, write.basis());
  }

  private Judgement judgement(Repetition repetition, String reason, Basis basis) {
    Optional<SecondRun.Conflict> violation = violation(repetition);
    boolean makesCopy =
        repetition == Repetition.ADDS_ANOTHER_EFFECT
            && (write.operation() == WriteOperation.INSERT
                || write.operation() == WriteOperation.UPSERT);
    return new Judgement(
        repetition,
        reason,
        Stream.concat(
                violation.stream().flatMap(it -> guardsBy(it, repetition).stream()),
                evidence.stream())
            .toList(),
        basis,
        isUntraced(),
        Optional.empty(),
        makesCopy ? SecondRun.Answer.SAME : write.secondRun().answer(),
        violation.map(SecondRun.Conflict::rejection));
  }

  /** Returns the conflict if a retry meets it. A handler stands for a key that is not seen. */
  private Optional<SecondRun.Conflict> violation(Repetition repetition) {
    return write
        .secondRun()
        .conflict()
        .filter(conflict ->
            (repetition == Repetition.ADDS_OR_FAILS && !write.keys().isEmpty())
                || switch (conflict.otherKey()) {
                  case NONE -> false;
                  case UNSEEN -> conflict.expected();
                  case STABLE -> conflict.expected() || repetition != Repetition.UNDECIDED;
                });
  }

  private static List<IdempotencyEvidence> guardsBy(
      SecondRun.Conflict conflict, Repetition repetition) {
    List<IdempotencyEvidence> guards = new ArrayList<>();
    if (conflict.otherKey() == SecondRun.OtherKey.STABLE
        && repetition == Repetition.ADDS_ANOTHER_EFFECT) {
      guards.add(
          new IdempotencyEvidence(
              conflict.site(), "another column of the entity is unique", true, Kind.UNIQUE_COLUMN));
    }
    if (conflict.expected()) {
      IdempotencyEvidence caught =
          new IdempotencyEvidence(
              conflict.site(),
              "the unique constraint violation is caught",
              true,
              Kind.CAUGHT_VIOLATION);
      // Where each attempt has a new id, a handler alone does not show that another key exists.
      guards.add(
          repetition == Repetition.ADDS_OR_FAILS || conflict.otherKey() == SecondRun.OtherKey.STABLE
              ? caught.giving(PassGrounds.OfCall.UNIQUE_KEY)
              : caught);
    }
    return guards;
  }

  private boolean isUntraced() {
    List<ValueOrigins> reliedOn =
        Stream.concat(
                usableKeys(),
                write.keys().stream()
                    .map(WriteDescription.Key::origins)
                    .filter(key -> !key.changesOnRetry()))
            .toList();
    return !reliedOn.isEmpty() && reliedOn.stream().allMatch(ValueOrigins::isUntraced);
  }

  private Stream<ValueOrigins> usableKeys() {
    return write.idempotencyKeys().stream()
        .map(IdempotencyKey::origins)
        .filter(key -> key.flaw().isEmpty());
  }

  private static IdempotencyEvidence evidenceOf(IdempotencyKey key) {
    Optional<String> flaw = key.origins().flaw();
    IdempotencyEvidence evidence =
        new IdempotencyEvidence(
            key.site(),
            flaw.map(text -> key.holder() + " " + text).orElse(key.holder()),
            flaw.isEmpty(),
            Optional.empty(),
            key.kind(),
            Optional.empty(),
            key.header(),
            key.agreed() && key.origins().isPartlyUnknown());
    return key.agreed() && key.origins().identifiesRecord()
        ? evidence.giving(PassGrounds.OfCall.KEY_FROM_RECORD)
        : evidence;
  }
}

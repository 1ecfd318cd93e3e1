package dev.eoslint.analyzer.model;

import java.util.List;
import java.util.Optional;

/**
 * Something outside Kafka that happens and that no abort undoes.
 *
 * @param site the call that does it
 * @param kind what sort of system it reaches
 * @param call class and method for people: {@code "RestTemplate.postForObject"}
 * @param repetition what a second execution with the same arguments does
 * @param reason why {@code repetition} is so, for messages, without final period
 * @param evidence what guards it against repetition
 * @param path the calls that lead to it from the scope or entry point, outermost first
 * @param basis what {@code repetition} rests on
 * @param declarableType the type under which the {@code effects} setting can describe the call;
 *     empty if it is not known, or is a general client whose arguments decide what it does
 * @param failsOnRetry whether a repetition violates a unique key, and nothing in view turns that
 *     into a success
 * @param grounds what shows that a repetition is harmless without any guard
 */
public record Effect(
    Site site,
    EffectKind kind,
    String call,
    Repetition repetition,
    String reason,
    List<IdempotencyEvidence> evidence,
    List<CallStep> path,
    Basis basis,
    Optional<String> declarableType,
    boolean failsOnRetry,
    Optional<PassGrounds.OfCall> grounds)
    implements Action {

  /** Copies the lists. */
  public Effect {
    evidence = List.copyOf(evidence);
    path = List.copyOf(path);
  }

  /** Creates an effect that is judged by its code alone. */
  public Effect(
      Site site,
      EffectKind kind,
      String call,
      Repetition repetition,
      String reason,
      List<IdempotencyEvidence> evidence,
      List<CallStep> path) {
    this(
        site,
        kind,
        call,
        repetition,
        reason,
        evidence,
        path,
        Basis.CODE,
        Optional.empty(),
        repetition == Effect.Repetition.ADDS_OR_FAILS && evidence.isEmpty(),
        Optional.empty());
  }

  /** Returns whether a repetition does harm that nothing in view prevents. */
  public boolean isUnguarded() {
    return repetition == Repetition.ADDS_ANOTHER_EFFECT
        && evidence.stream().noneMatch(IdempotencyEvidence::accepted);
  }

  /** Returns whether a duplicate check skips it in a retry. */
  public boolean hasDuplicateCheck() {
    return evidence.stream()
        .anyMatch(
            each -> each.accepted() && each.kind() == IdempotencyEvidence.Kind.DUPLICATE_CHECK);
  }

  /**
   * Returns what guards it in other systems than its own, when nothing else does and its own system
   * could: a crash between the two steps leaves one of them done and the other one not.
   */
  public List<IdempotencyEvidence> guardsElsewhere() {
    boolean onlyElsewhere =
        repetition == Repetition.ADDS_ANOTHER_EFFECT
            && kind.domain().remembers()
            && evidence.stream()
                .filter(IdempotencyEvidence::accepted)
                .allMatch(guard -> guard.domain().filter(kind.domain()::equals).isEmpty());
    boolean allKnown =
        evidence.stream()
            .filter(IdempotencyEvidence::accepted)
            .allMatch(guard -> guard.domain().isPresent());
    return onlyElsewhere && allKnown
        ? evidence.stream().filter(IdempotencyEvidence::accepted).toList()
        : List.of();
  }

  /** What a second execution with the same arguments does. */
  public enum Repetition {
    /** Nothing: the call only reads. */
    READS_ONLY,
    /** Leaves the same end state. */
    SAME_END_STATE,
    /** Happens again: a second row, mail, charge or increment. */
    ADDS_ANOTHER_EFFECT,
    /** Happens again or fails, as the constraints of the database say: a second row, or none. */
    ADDS_OR_FAILS,
    /** The sources do not say. */
    UNDECIDED
  }

  /** What the judgement of a repetition rests on, or what it lacks. Later releases may add more. */
  public enum Basis {
    /** The code, the schema or the settings show all that bears on it. */
    CODE,
    /** The schema has the table, and no unique key that stops the insert. */
    SCHEMA_WITHOUT_KEY,
    /** The table of a plain insert is not in the sources. */
    UNKNOWN_SCHEMA,
    /** It is not known whether a saved object has a stable id. */
    UNKNOWN_ID,
    /** The statement, request or document is not seen in full. */
    UNKNOWN_CONTENT,
    /** The code that carries out a command is not in the sources. */
    UNKNOWN_CODE,
    /** A name or a convention suggests that a repetition is harmless, and nothing shows it. */
    SEEMS_REPEATABLE,
    /** Nothing shows that the call both leaves the process and adds something. */
    UNKNOWN_EFFECT,
    /** A duplicate check whose code is not followed may stop a retry. */
    UNKNOWN_GUARD,
    /** The write fails unless its row exists, and nothing shows that it does. */
    UNKNOWN_ROW,
    /**
     * It overwrites under a key that an earlier write of the same run has made, or that no record
     * has to give.
     */
    GIVEN_KEY,
    /** The receiver of the request is in the sources, and nothing there reads its key. */
    IGNORED_KEY,
    /**
     * That receiver does not name the key, but other code may honor it or a repeat may be harmless.
     */
    UNCONFIRMED_KEY,
    /** It removes a file or object that an earlier call of a retry may need. */
    REMOVED_INPUT,
    /** It overwrites, but its reason says why a retry may leave another state. */
    DOUBTED_STATE
  }
}

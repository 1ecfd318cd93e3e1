package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.checker.Violation.Cause;
import dev.eoslint.analyzer.dialect.effect.guard.OptionalBranches;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import java.util.Optional;

/**
 * Assigns a loss or duplicate its {@link EvidenceClass}, such as an early commit or an unchecked
 * send, from its cause and from whether the model checker has confirmed it. The class decides
 * whether the finding is a warning or an info by default.
 */
record LossEvidence(FlowCode code) {

  /**
   * Returns the class of a loss, given the suspect at its place. A misuse of a Kafka transaction
   * has none once a simulated run shows it, since a broker proof settles what follows from it.
   */
  Optional<EvidenceClass> of(Loss loss, Optional<SuspectCandidate> suspect) {
    boolean confirmed = loss.isFound() && loss.violation().doubt().isEmpty();
    return confirmed ? byCause(loss, suspect) : Optional.of(EvidenceClass.UNCONFIRMED);
  }

  private Optional<EvidenceClass> byCause(Loss loss, Optional<SuspectCandidate> suspect) {
    return switch (loss.cause()) {
      case UNCONFIRMED_SEND -> Optional.of(EvidenceClass.UNCHECKED_SEND);
      case DROPPED -> Optional.of(EvidenceClass.ERROR_HANDLER);
      case EARLY_COMMIT, COMMIT_IN_DATABASE_TRANSACTION, OUT_OF_ORDER ->
          Optional.of(EvidenceClass.EARLY_COMMIT);
      case HAND_OFF ->
          Optional.of(leavesPendingRow() ? EvidenceClass.PRECAUTION : EvidenceClass.EARLY_COMMIT);
      case SWALLOWED, IGNORED_STATUS, COMMIT_AFTER_FAILURE, NOT_RECOVERED, RETRIES_EXHAUSTED ->
          Optional.of(ofFailure(loss, suspect));
      case BUFFERED -> Optional.of(EvidenceClass.BUFFER);
      case MARKED_EARLY, RETRY_THROWS, OTHER_OUTCOME ->
          conditionUnless(code.isTransactional() && losesSendOrWrite(loss));
      case UNPROCESSED, REFUSED ->
          conditionUnless(code.isTransactional() && code.loop().isPresent());
      // In a transaction, a duplicate check is the idempotency key that the headline check asks
      // for.
      case MARKED_LATE, SHARED_KEY, INVERTED_CHECK, REASSIGNED ->
          conditionUnless(code.isTransactional());
      case REDELIVERED -> conditionUnless(code.isTransactional() && !needsRecordWithoutId(loss));
      case SWALLOWED_IN_TRANSACTION,
          HANDLED_IN_TRANSACTION,
          NOT_REWOUND,
          RETRIED_IN_TRANSACTION,
          RECOMMITTED,
          OFFSET_LEFT_OUT,
          REPLAYED ->
          Optional.empty();
    };
  }

  /** No check can recognize a record without an id, and there may be none. */
  private boolean needsRecordWithoutId(Loss repetition) {
    return code.effectAt(repetition.step().site()).stream()
        .flatMap(effect -> effect.evidence().stream())
        .flatMap(guard -> code.trace().calls().at(guard.site()))
        .anyMatch(check -> OptionalBranches.needsItsKey(check.site(), check.frame()));
  }

  /** A check may skip a mail on purpose, and what an unknown call does is not shown. */
  private boolean losesSendOrWrite(Loss loss) {
    return loss.violation().isOfSend()
        || code.effectAt(loss.step().site())
            .filter(it -> it.kind() != EffectKind.MAIL && it.kind() != EffectKind.NOTIFICATION)
            .isPresent();
  }

  private static Optional<EvidenceClass> conditionUnless(boolean breaksTransaction) {
    return breaksTransaction ? Optional.empty() : Optional.of(EvidenceClass.CONDITION);
  }

  private EvidenceClass ofFailure(Loss loss, Optional<SuspectCandidate> handler) {
    if (loss.violation().isOfSend()) {
      // A producer reports most outages in its future, which a handler may never see.
      return EvidenceClass.SWALLOWED_SEND;
    } else if (code.effectAt(loss.step().site()).isEmpty()) {
      return EvidenceClass.UNKNOWN_CALL;
    }
    // Only the search takes this handler for harmful, or the code has tried to recover.
    boolean guarded =
        handler.flatMap(SuspectCandidate::exemption).isPresent()
            || loss.cause() == Cause.NOT_RECOVERED
            || loss.cause() == Cause.RETRIES_EXHAUSTED;
    return guarded ? EvidenceClass.PRECAUTION : EvidenceClass.SWALLOWED_FAILURE;
  }

  /**
   * If the listener writes to the database and its task does so again, the first write can be a
   * pending row from which a timer resumes a lost task.
   */
  private boolean leavesPendingRow() {
    return code.events(event -> event.is(Operation.Basic.DATABASE_WRITE))
            .map(event -> event.frame().detachments())
            .distinct()
            .count()
        > 1;
  }
}

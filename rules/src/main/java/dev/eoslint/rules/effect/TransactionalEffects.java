package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.IdempotencyEvidence.Kind;
import dev.eoslint.analyzer.rule.BusinessCalls;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what is said of an effect in a Kafka transaction, and how severely. Poll loops, listeners
 * and exactly-once topologies share it.
 */
public record TransactionalEffects(RepeatedEffects wording) {
  public Optional<Problem> problem(Effect effect, EffectFixes fixes) {
    if (effect.repetition() == Effect.Repetition.READS_ONLY) {
      return Optional.empty();
    } else if (effect.basis() == Basis.UNKNOWN_ROW) {
      return Optional.of(updateOnly(effect));
    }
    Optional<Problem> problem =
        effect.evidence().stream().anyMatch(IdempotencyEvidence::accepted)
            ? guarded(effect, fixes)
            : effect.isUnguarded() ? wording.problem(effect, fixes) : unproven(effect, fixes);
    return problem
        .map(found -> weighed(found, effect))
        .or(() ->
            Optional.of(effect)
                .filter(Effect::failsOnRetry)
                .map(insert -> fixes.ofRejectedInsert(insert).addTo(rejectedRetry(insert))));
  }

  /**
   * Code that is not read is no evidence, so a warning needs a sign that the call adds something.
   */
  private static Problem weighed(Problem problem, Effect effect) {
    boolean adds = effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT;
    return switch (effect.basis()) {
      case UNKNOWN_EFFECT -> problem.withEvidence(EvidenceClass.UNKNOWN_CALL);
      case UNKNOWN_GUARD -> problem.withEvidence(EvidenceClass.CONDITION);
      case SEEMS_REPEATABLE ->
          adds
              ? problem.withEvidence(EvidenceClass.UNKNOWN_CALL)
              : problem.withSeverity(Severity.INFO);
      case CODE,
          SCHEMA_WITHOUT_KEY,
          UNKNOWN_SCHEMA,
          UNKNOWN_ID,
          UNKNOWN_CONTENT,
          UNKNOWN_CODE,
          UNKNOWN_ROW,
          GIVEN_KEY,
          IGNORED_KEY,
          UNCONFIRMED_KEY,
          REMOVED_INPUT,
          DOUBTED_STATE ->
          problem;
    };
  }

  private Optional<Problem> guarded(Effect effect, EffectFixes fixes) {
    return pastCheck(effect, Kind.LATER_FAILURE, "is repeated if a later call fails", fixes)
        .or(() -> wording.problem(effect, fixes))
        .or(() ->
            pastCheck(
                    effect, Kind.UNCONFIRMED_CHECK, "may be repeated in spite of its check", fixes)
                .or(() -> pastCheck(effect, Kind.LATE_MARK, "is repeated after a crash", fixes))
                .map(problem -> problem.withSeverity(Severity.INFO)));
  }

  /**
   * A unique key makes no second row, so its violation is only a warning if other work is lost with
   * it.
   */
  private Problem rejectedRetry(Effect insert) {
    Optional<IdempotencyEvidence> delete = first(Kind.QUEUED_DELETE, insert);
    String why =
        delete.map(IdempotencyEvidence::description).orElseGet(wording::cause)
            + ", so each retry violates the unique key";
    Optional<IdempotencyEvidence> handler = first(Kind.FUTILE_HANDLER, insert);
    Optional<IdempotencyEvidence> lost = first(Kind.BLOCKED_WORK, insert);
    Problem problem =
        Problem.at(
                insert.site(),
                wording.message(RepeatedEffects.subject(insert), insert, "fails on a retry"))
            .withWhy(
                why
                    + lost.map(work -> ", and " + work.description() + ".")
                        .orElse(" and ends in the error handler.")
                    + handler
                        .map(it -> " " + Words.capitalized(it.description()) + ".")
                        .orElse(""));

    return RepeatedEffects.explained(
        lost.isPresent() ? problem : problem.withSeverity(Severity.INFO),
        insert,
        Stream.of(lost, handler, delete).flatMap(Optional::stream).toList());
  }

  /** Other code may have made the row, so only a lookup that has missed it makes this a warning. */
  private Problem updateOnly(Effect save) {
    Optional<IdempotencyEvidence> missed = first(Kind.MISSING_ROW, save);
    Problem problem =
        Problem.at(
                save.site(),
                wording.message(RepeatedEffects.subject(save), save, "cannot insert its row"))
            .withWhy(
                "Spring Data JDBC and R2DBC only update an object that has an id, so no attempt stores it while the row is missing.")
            .withFix(
                "Look the row up, and if it is missing, use insert() of JdbcAggregateTemplate or R2dbcEntityTemplate. Keep any Kafka send outside that check.");
    return RepeatedEffects.explained(
        missed.isPresent() ? problem : problem.withSeverity(Severity.INFO),
        save,
        missed.stream().toList());
  }

  private static Optional<IdempotencyEvidence> first(Kind kind, Effect effect) {
    return effect.evidence().stream().filter(each -> each.kind() == kind).findFirst();
  }

  private Optional<Problem> pastCheck(Effect effect, Kind flaw, String fault, EffectFixes fixes) {
    return effect.evidence().stream()
        .filter(each ->
            each.kind() == flaw
                && (effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT
                    || assumption(effect.basis()).isPresent()))
        .findFirst()
        .map(found ->
            RepeatedEffects.explained(
                Problem.at(
                        effect.site(),
                        wording.message(RepeatedEffects.subject(effect), effect, fault))
                    .withWhy("%s, and %s.".formatted(wording.cause(), found.description())),
                effect,
                effect.evidence()))
        .map(problem ->
            Compensations.of(fixes.application())
                .fixFor(effect, fixes.besideCheck(effect, flaw))
                .addTo(problem));
  }

  private Optional<Problem> unproven(Effect effect, EffectFixes fixes) {
    String flaw =
        effect.evidence().stream()
            .findFirst()
            .map(key -> Words.capitalized(key.description()) + ". ")
            .orElse("");
    String subject =
        effect.kind() == EffectKind.REMOTE_CALL
            ? "Call '%s'".formatted(BusinessCalls.intoLibrary(effect).orElse(effect.call()))
            : RepeatedEffects.subject(effect);
    String fault =
        effect.basis() == Basis.SEEMS_REPEATABLE
            ? "may not be idempotent"
            : "is not shown to be idempotent";
    return assumption(effect.basis())
        .map(assumption ->
            Problem.at(effect.site(), wording.message(subject, effect, fault))
                .withWhy(
                    "%s%s, and a retry repeats it. %s"
                        .formatted(flaw, wording.cause(), assumption)))
        .map(problem ->
            Compensations.of(fixes.application())
                .fixFor(effect, usualFix(effect, fixes))
                .addTo(RepeatedEffects.explained(problem, effect, effect.evidence())));
  }

  private static Optional<String> assumption(Basis basis) {
    return Optional.ofNullable(
        switch (basis) {
          case CODE,
              SCHEMA_WITHOUT_KEY,
              UNKNOWN_ROW,
              GIVEN_KEY,
              IGNORED_KEY,
              UNCONFIRMED_KEY,
              REMOVED_INPUT,
              DOUBTED_STATE ->
              null;
          case UNKNOWN_SCHEMA ->
              "This assumes that no unique key stops a second row: the sources declare none.";
          case UNKNOWN_ID ->
              "This assumes that the object gets a new id each time: no stable one is visible.";
          case UNKNOWN_CONTENT ->
              "This assumes that it adds something each time: what it sends could not be read in full.";
          case UNKNOWN_CODE ->
              "This assumes that it changes another system each time: its code is not in the sources.";
          case UNKNOWN_EFFECT ->
              "The sources do not show whether it adds something to another system.";
          case UNKNOWN_GUARD -> "An annotation whose code is not followed may stop the retry.";
          case SEEMS_REPEATABLE ->
              "This is only an info because its name or form suggests that a repeat is harmless.";
        });
  }

  private static SuggestedFix usualFix(Effect effect, EffectFixes fixes) {
    if (!effect.kind().isRequest()
        && (effect.basis() == Basis.UNKNOWN_EFFECT || effect.basis() == Basis.SEEMS_REPEATABLE)) {
      return EffectFixes.ofUnreadWrite(effect);
    }
    return effect.kind() == EffectKind.REMOTE_CALL
            || (effect.kind() == EffectKind.SQL && effect.basis() == Basis.UNKNOWN_CODE)
        ? fixes.ofUnknownCall(effect)
        : fixes.of(effect);
  }
}

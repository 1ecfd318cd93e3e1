package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.facts.Rejection;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import java.util.List;
import java.util.Optional;

/**
 * What a second execution of a call does. Only {@link WriteJudge} makes one.
 *
 * @param reason why, without final period
 * @param evidence what the call itself carries against repetition
 * @param basis what it rests on
 * @param untraced whether it relies on a key that is not seen to be the same in a retry
 * @param grounds what shows that it is harmless without any guard
 * @param answer what it returns
 * @param rejection how it fails, if a unique key is seen or expected to stop it
 */
public record Judgement(
    Repetition repetition,
    String reason,
    List<IdempotencyEvidence> evidence,
    Basis basis,
    boolean untraced,
    Optional<PassGrounds.OfCall> grounds,
    SecondRun.Answer answer,
    Optional<Rejection> rejection) {}

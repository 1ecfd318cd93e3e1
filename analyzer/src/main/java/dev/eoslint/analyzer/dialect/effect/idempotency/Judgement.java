package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import java.util.List;

/**
 * What a second execution of a call does. Only {@link WriteJudge} makes one.
 *
 * @param reason why, without final period
 * @param evidence what the call itself carries against repetition
 * @param basis what it rests on
 * @param untraced whether it relies on a key that is not seen to be the same in a retry
 */
public record Judgement(
    Repetition repetition,
    String reason,
    List<IdempotencyEvidence> evidence,
    Basis basis,
    boolean untraced) {}

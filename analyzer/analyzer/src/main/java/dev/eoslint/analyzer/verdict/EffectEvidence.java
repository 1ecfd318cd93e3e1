package dev.eoslint.analyzer.verdict;

import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnconfirmedKey;
import java.util.List;

/** What a second execution of an effect does. */
final class EffectEvidence {

  private EffectEvidence() {}

  /**
   * Returns the grounds for an effect that a redelivery runs again.
   *
   * @param known what its dialect has found, which may void a guard
   */
  static Grounds ofRepeating(Effect effect, Grounds known) {
    Site site = effect.site();
    String call = effect.call();
    Grounds again =
        Grounds.broken(
            Harm.ABSORBED_REPETITION,
            site,
            "'%s' is outside Kafka's transactions, so a retry runs it again.".formatted(call));
    if (effect.repetition() == Effect.Repetition.SAME_END_STATE) {
      return again
          .and(Grounds.shown(site, "'%s' is idempotent: %s.".formatted(call, effect.reason())))
          .and(
              Grounds.assumed(
                  site,
                  "A retry passes '%s' the same data, and %s treats the call as idempotent."
                      .formatted(call, effect.kind().domain().phrase())));
    }
    List<IdempotencyEvidence> guards = guards(effect);
    if (!guards.isEmpty()) {
      boolean voided = known.shows(Harm.DUPLICATE) || known.shows(Harm.REPETITION);
      if (!voided && UnconfirmedKey.isOnlyGuardOf(effect)) {
        return again.and(
            Grounds.open(
                Doubt.DUPLICATE, site, UnconfirmedKey.reason(effect), UnconfirmedKey.STEP));
      }
      return voided
          ? Grounds.NONE
          : again.and(Grounds.all(guards.stream().map(guard -> ofGuard(guard, effect))));
    } else if (effect.repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT) {
      return known.shows(Harm.DUPLICATE)
          ? Grounds.NONE
          : Grounds.broken(
              Harm.DUPLICATE,
              site,
              "'%s' has no idempotency key: %s.".formatted(call, effect.reason()));
    }
    return Grounds.broken(Harm.REPETITION, site, "A retry runs '%s' again.".formatted(call))
        .and(
            Grounds.open(
                    Doubt.DUPLICATE,
                    site,
                    "'%s' is not shown to be idempotent: %s.".formatted(call, effect.reason()),
                    "Make it safe to repeat, with an upsert for a write or an idempotency key for a request.")
                .reportedBy(
                    "external-effect-in-transaction",
                    "external-effect-without-idempotency-key",
                    "database-commit-in-transaction"));
  }

  private static List<IdempotencyEvidence> guards(Effect effect) {
    return effect.evidence().stream().filter(IdempotencyEvidence::accepted).toList();
  }

  private static Grounds ofGuard(IdempotencyEvidence guard, Effect effect) {
    String system = guard.domain().orElse(effect.kind().domain()).phrase();
    return Grounds.shown(
            guard.site(), "'%s' is guarded: %s.".formatted(effect.call(), guard.description()))
        .and(
            Grounds.assumed(
                guard.site(),
                "The key is the same in each retry and differs between records, and %s honors it for as long as a retry can come."
                    .formatted(system)));
  }

  /** Returns a few words on what protects an effect whose repetition is absorbed. */
  static String mechanism(Effect effect) {
    if (effect.repetition() == Effect.Repetition.SAME_END_STATE) {
      return "idempotent";
    }
    return guards(effect).stream().anyMatch(guard -> guard.domain().isEmpty())
        ? "keyed"
        : "deduplicated";
  }
}

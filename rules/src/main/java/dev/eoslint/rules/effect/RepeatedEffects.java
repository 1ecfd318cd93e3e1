package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.SideWork;
import dev.eoslint.analyzer.rule.BusinessCalls;
import dev.eoslint.analyzer.rule.Mitigation;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Severity;
import java.util.List;
import java.util.Optional;

/**
 * Describes the effects that a retry repeats, for the rules that differ only in where they look.
 *
 * @param where completes "HTTP request ...": {@code "inside a Kafka transaction"}
 * @param cause why the code runs again, as a sentence without its period
 */
public record RepeatedEffects(String where, String cause) {

  /** Returns the problem of an effect that is unguarded, or guarded only in another system. */
  Optional<Problem> problem(Effect effect, EffectFixes fixes) {
    Optional<Problem> problem =
        effect.isUnguarded() ? Optional.of(unguarded(effect)) : guardedElsewhere(effect);
    return problem.map(found ->
        Compensations.of(fixes.application()).fixFor(effect, fixes.of(effect)).addTo(found));
  }

  /** Returns the same for code outside of Kafka transactions, where less may be at stake. */
  public Optional<Problem> problemWithoutTransaction(Effect effect, EffectFixes fixes) {
    return problem(effect, fixes)
        .map(problem ->
            problem.withMitigationIf(SideWork.of(effect).isPresent(), Mitigation.SIDE_WORK))
        .map(problem -> seemsRepeatable(effect) ? problem.withSeverity(Severity.INFO) : problem);
  }

  /** A POST that is named for setting a state most likely does. */
  private static boolean seemsRepeatable(Effect effect) {
    return effect.kind() == EffectKind.HTTP
        && effect.evidence().isEmpty()
        && effect.basis() == Basis.SEEMS_REPEATABLE;
  }

  String message(String subject, Effect effect, String fault) {
    return "%s%s %s %s."
        .formatted(
            subject,
            BusinessCalls.above(effect).map(" for '%s'"::formatted).orElse(""),
            where,
            fault);
  }

  private Problem ignoredKey(Effect effect) {
    return explained(
        Problem.at(
                effect.site(),
                message(subject(effect), effect, "has a key that its receiver ignores"))
            .withWhy("%s, and %s. So the key does nothing.".formatted(cause, effect.reason())),
        effect,
        effect.evidence());
  }

  private Problem unguarded(Effect effect) {
    if (effect.basis() == Basis.IGNORED_KEY) {
      return ignoredKey(effect);
    }
    boolean hasFlawedGuard =
        effect.evidence().stream()
            .anyMatch(each -> each.kind() != IdempotencyEvidence.Kind.REFUTED_CHECK);
    String fault =
        !effect.kind().isRequest()
            ? "is not idempotent"
            : hasFlawedGuard ? "has no usable idempotency key" : "has no idempotency key";
    String why =
        effect.evidence().stream()
            .findFirst()
            .map(flawed -> Words.capitalized(flawed.description()) + ". ")
            .orElse("");
    // With a constant key the receiver drops new events instead of repeating old ones.
    String harm =
        hasFlawedGuard
            ? "%s, and a retry cannot be told from a new event.".formatted(cause)
            : "%s, and %s.".formatted(cause, effect.reason());
    return explained(
        Problem.at(effect.site(), message(subject(effect), effect, fault)).withWhy(why + harm),
        effect,
        effect.evidence());
  }

  private static Optional<Problem> guardedElsewhere(Effect effect) {
    List<IdempotencyEvidence> guards = effect.guardsElsewhere();
    return guards.stream()
        .findFirst()
        .flatMap(IdempotencyEvidence::domain)
        .map(store ->
            Problem.at(
                    effect.site(),
                    "%s is deduplicated in another system, %s."
                        .formatted(subject(effect), store.phrase()))
                .withWhy(
                    "The two systems do not commit together, so a crash between them loses the"
                        + " write or repeats it.")
                .withSeverity(Severity.INFO))
        .map(problem -> explained(problem, effect, guards));
  }

  static Problem explained(Problem problem, Effect effect, List<IdempotencyEvidence> evidence) {
    Problem explained = problem.withPath(effect.path());
    for (IdempotencyEvidence each : evidence) {
      explained = explained.withRelated(each.site(), each.description());
    }
    return explained;
  }

  static String subject(Effect effect) {
    String withArticle = effect.kind().phrase();
    return "%s '%s'"
        .formatted(
            Words.capitalized(withArticle.substring(withArticle.indexOf(' ') + 1)),
            BusinessCalls.intoLibrary(effect).orElse(effect.call()));
  }
}

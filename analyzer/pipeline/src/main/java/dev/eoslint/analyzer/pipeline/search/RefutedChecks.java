package dev.eoslint.analyzer.pipeline.search;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.IdempotencyEvidence.Kind;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import java.util.List;
import java.util.Set;

/**
 * Finds the conditions that only look like duplicate checks. The interpreter proposes each one that
 * reads a store which the processing writes. It is no check if the second run of a finished record
 * gets past it.
 */
public record RefutedChecks(Search search) {
  /** Returns evidence against each proposed check that has let a second run get to an effect. */
  public List<IdempotencyEvidence> before(Event effect) {
    Set<Site> passed = search.checksRefutedFor(effect);
    return Accesses.effectOf(effect).stream()
        .flatMap(known -> known.evidence().stream())
        .filter(guard -> isCheck(guard) && passed.contains(guard.site()))
        .filter(guard -> !effect.site().contains(guard.site()))
        .map(guard ->
            new IdempotencyEvidence(
                guard.site(),
                "'%s' does not stop a retry".formatted(search.nameAt(guard.site())),
                false,
                Kind.REFUTED_CHECK))
        .toList();
  }

  private static boolean isCheck(IdempotencyEvidence guard) {
    return guard.accepted()
        && (guard.kind() == Kind.DUPLICATE_CHECK || guard.kind() == Kind.REJECTING_INSERT);
  }
}

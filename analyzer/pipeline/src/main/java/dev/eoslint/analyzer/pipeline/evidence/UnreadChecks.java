package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import java.util.List;

/**
 * The lookups before an effect that the search cannot simulate. It neither confirms nor refutes
 * them.
 */
record UnreadChecks(List<IdempotencyEvidence> lookups) {

  static UnreadChecks before(Event effect, FlowCode code) {
    return new UnreadChecks(
        code.trace().meanings().unreadLookupsBefore(Place.of(effect.site(), effect.frame())));
  }

  boolean include(Site check) {
    return lookups.stream().anyMatch(lookup -> lookup.site().equals(check));
  }

  /** Gives them to an effect that has no other guard. They are no grounds for it to pass. */
  void addTo(Effect effect, FlowFacts flows) {
    if (!lookups.isEmpty()
        && flows.withGuard(effect).evidence().stream().noneMatch(IdempotencyEvidence::accepted)) {
      lookups.forEach(
          lookup -> flows.guards(effect.site(), effect.path(), lookup.withoutGrounds()));
    }
  }

  /** Returns the grounds of the search, with a gap in place of the duplicate that it has found. */
  Grounds doubting(Grounds found, Effect effect) {
    if (lookups.isEmpty()) {
      return found;
    }
    List<Grounds.Weakness> proven =
        found.weaknesses().stream()
            .filter(
                each -> each.harm() != Grounds.Harm.DUPLICATE || !each.site().equals(effect.site()))
            .toList();
    return proven.size() == found.weaknesses().size()
        ? found
        : new Grounds(found.evidence(), proven, found.assumptions(), found.gaps())
            .and(
                Grounds.open(
                    Grounds.Doubt.DUPLICATE,
                    effect.site(),
                    "It is not known whether the lookup before '%s' keeps a retry from repeating it."
                        .formatted(effect.call()),
                    "Store the id of each event under a unique key with the write, and check for it first."));
  }
}

package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyKeys;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a request itself carries against repetition. */
public final class CarriedEvidence {

  private CarriedEvidence() {}

  /** Returns what the request carries that {@code draft} describes and {@code site} sends. */
  public static List<IdempotencyEvidence> of(Draft draft, State state, Site site) {
    List<IdempotencyEvidence> found = new ArrayList<>();
    Optional<AbstractValue> name = draft.keyName();
    if (name.isPresent()) {
      found.add(
          IdempotencyKeys.evidence(
              name.get().text().orElse(""),
              draft.key().orElseGet(AbstractValue::opaque),
              name.get().asValue().innermostOrigin().orElse(site)));
    }
    draft
        .body()
        .flatMap(body -> BodyKey.in(body, state))
        .ifPresent(
            key ->
                found.add(
                    IdempotencyKeys.evidence("the field '" + key.name() + "'", key.value(), site)));
    draft
        .condition()
        .ifPresent(condition -> found.add(new IdempotencyEvidence(site, condition, true)));
    return found;
  }
}

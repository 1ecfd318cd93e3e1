package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.PassGrounds;
import java.util.List;

/** Recognizes delete-then-insert, where a retry removes the rows of the first attempt. */
public final class Replacements {

  private record Deletion(Store store, IdempotencyEvidence evidence) implements PathFact {}

  private Replacements() {}

  /** Ignores a delete whose parameters do not depend on the input, such as a purge of old rows. */
  static void addDeletion(Store store, String call, Invocation delete) {
    if (delete.arguments().isEmpty()
        || !Sources.ofAll(delete.arguments(), delete.state()).isEmpty()) {
      IdempotencyEvidence evidence =
          new IdempotencyEvidence(
                  delete.site(), "'%s' deletes the earlier rows".formatted(call), true)
              .giving(PassGrounds.OfCall.REPLACES_ROWS);
      delete.state().addFact(new Deletion(store, evidence));
    }
  }

  /** Returns the preceding deletes that make an insert into {@code store} safe to repeat. */
  public static List<IdempotencyEvidence> evidence(Store store, State state) {
    return state.allStatuses(Deletion.class).stream()
        .filter(deletion -> deletion.store.is(store))
        .map(Deletion::evidence)
        .toList();
  }
}

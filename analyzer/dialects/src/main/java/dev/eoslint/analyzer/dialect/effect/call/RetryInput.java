package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.GuardLedger;
import dev.eoslint.analyzer.dialect.effect.guard.Positional;
import dev.eoslint.analyzer.dialect.effect.origin.Chance;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.EffectKind;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What an overwrite gets, which must be the same in a retry for it to leave the same state.
 *
 * @param unstable whether it depends on chance or on a position in a queue
 * @param reads the queries whose answers it gets
 * @param guarded whether a duplicate check keeps a retry from the write
 */
record RetryInput(EffectKind kind, boolean unstable, List<Check> reads, BooleanSupplier guarded) {
  static RetryInput of(EffectKind kind, GuardLedger ledger, Invocation write) {
    State state = write.state();
    return new RetryInput(
        kind,
        Chance.isOn(state)
            || (kind == EffectKind.KEY_VALUE_STORE
                && write.arguments().stream().anyMatch(value -> Chance.isInFieldOf(value, state)))
            || Positional.isIn(write.arguments(), state),
        Checks.among(Sources.ofAll(write.arguments(), state), state),
        ledger.isGuarded(write));
  }

  /** Returns whether a retry may give the write other data. The ledger must have seen all code. */
  boolean mayDiffer(GuardLedger ledger) {
    return unstable
        || (reads.stream().anyMatch(ledger::isChangedAmount) && !guarded.getAsBoolean())
        || reads.stream()
            .anyMatch(read -> ledger.findsOthersInRetry(read) || isStoredBack(read, ledger));
  }

  /** Returns whether an entry of a key-value store is written again after its list has changed. */
  private boolean isStoredBack(Check read, GuardLedger ledger) {
    return kind == EffectKind.KEY_VALUE_STORE
        && read.store().domain().filter(kind.domain()::equals).isPresent()
        && ledger.hasChangedCollectionIn(read);
  }
}

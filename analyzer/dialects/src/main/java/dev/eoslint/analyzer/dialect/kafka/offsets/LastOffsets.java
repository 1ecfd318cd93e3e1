package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate.LastOffset;
import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate.SkippingOffset;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.PollingFault;

/** Offsets that are not the last processed one plus one, by the way they are computed. */
final class LastOffsets {

  private LastOffsets() {}

  /** Notes what {@code invocation} commits of such offsets. */
  static void committed(Invocation invocation, FactCollector facts) {
    State state = invocation.state();
    if (invocation.argumentAs(0, Closure.class).isPresent()) {
      return;
    }
    for (int object : Sources.reachable(invocation.argumentOrOpaque(0), state)) {
      for (LastOffset last : state.statuses(object, LastOffset.class)) {
        facts.see(
            new PollingFault(
                PollingFault.Kind.OFFSET_OF_LAST_RECORD,
                last.creation(),
                invocation.site(),
                invocation.frame().path()));
      }
    }
  }

  /** Notes the offsets that {@code invocation} sends to a transaction and that skip records. */
  static void sent(Invocation invocation, FactCollector facts) {
    State state = invocation.state();
    for (int object : Sources.reachable(invocation.argumentOrOpaque(0), state)) {
      for (SkippingOffset skipping : state.statuses(object, SkippingOffset.class)) {
        facts.see(
            new AheadOffsets(
                AheadOffsets.Kind.RECORDS_SKIPPED,
                skipping.creation(),
                invocation.site(),
                invocation.frame().path()));
      }
    }
  }
}

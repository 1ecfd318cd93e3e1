package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate.LastOffset;
import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate.SkippingOffset;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.PollingFault;
import dev.eoslint.analyzer.model.Site;
import java.util.stream.Stream;

/** Offsets that are not the last processed one plus one, by the way they are computed. */
public final class LastOffsets {

  private LastOffsets() {}

  /** Notes what {@code invocation} commits of such offsets. */
  static void committed(Invocation invocation, FactCollector facts) {
    if (invocation.argumentAs(0, Closure.class).isEmpty()) {
      in(invocation.argumentOrOpaque(0), invocation.state(), invocation.site(), invocation.frame())
          .forEach(facts::see);
    }
  }

  /** Returns a fault for each offset of a record among those that are committed at a place. */
  public static Stream<PollingFault> in(
      AbstractValue offsets, State state, Site commit, Frame frame) {
    return Sources.reachable(offsets, state).stream()
        .flatMap(object -> state.statuses(object, LastOffset.class).stream())
        .map(last ->
            new PollingFault(
                PollingFault.Kind.OFFSET_OF_LAST_RECORD, last.creation(), commit, frame.path()));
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
                invocation.frame().path(),
                Explanation.NONE));
      }
    }
  }
}

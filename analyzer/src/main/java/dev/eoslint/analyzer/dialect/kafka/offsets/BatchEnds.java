package dev.eoslint.analyzer.dialect.kafka.offsets;

import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.OffsetTypestate;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Reply;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.AheadOffsets;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Offsets past all polled records, where not all of them may have been processed.
 *
 * <p>Source: {@code KafkaConsumer.position} is the offset of the next record to fetch; {@code
 * ConsumerRecords.nextOffsets} (KIP-1094) is past all records.
 */
public final class BatchEnds {

  private static final String BATCH_END = "offset past the polled records";

  private final FactCollector facts;

  BatchEnds(FactCollector facts) {
    this.facts = facts;
  }

  /** Returns a value that remembers that it is past all polled records. */
  public static AbstractValue value(Set<Integer> sources, Invocation invocation) {
    return new AbstractValue.Opaque(
        Optional.empty(), sources, Optional.of(new Reply(marker(invocation), false)));
  }

  private static int marker(Invocation invocation) {
    State state = invocation.state();
    Optional<Integer> known = state.singleton(BATCH_END);
    if (known.isPresent()) {
      return known.get();
    }
    int created =
        state.allocate(
            new LibraryObject(
                JavaType.library(BATCH_END), Optional.of(invocation.site()), Map.of()));
    state.rememberSingleton(BATCH_END, created);
    return created;
  }

  /** Returns whether {@code value} is such a value itself. */
  static boolean isOne(AbstractValue value, State state) {
    return value
        .reply()
        .filter(reply -> !reply.negated())
        .flatMap(reply -> state.object(reply.question()))
        .filter(LibraryObject.class::isInstance)
        .filter(object -> ((LibraryObject) object).type().is(BATCH_END))
        .isPresent();
  }

  /** Notes that the records of a consumer are left before all of them are processed. */
  public static void leavesEarly(AbstractValue elements, Site loop, State state) {
    for (int consumer : Sources.of(elements, state)) {
      state.changeStatuses(
          consumer,
          status ->
              status instanceof ConsumerTypestate.Polled polled && isProcessed(polled, loop)
                  ? polled.with(polled.round().leftAt(loop))
                  : status);
    }
  }

  /** A consumer that was set to a position before the jump may stand at what is left. */
  private static boolean isProcessed(ConsumerTypestate.Polled polled, Site loop) {
    return !polled.round().positioned()
        && polled.round().transaction().filter(scope -> scope.sendsIn(loop)).isPresent();
  }

  /** Notes which of the offsets that {@code invocation} sends lie ahead of what was processed. */
  void sent(List<Integer> consumers, Invocation invocation) {
    AbstractValue offsets = invocation.argument(0).orElseGet(AbstractValue::opaque);
    State state = invocation.state();
    boolean all = isOne(offsets, state);
    for (int object : Sources.reachable(offsets, state)) {
      for (Typestate status : state.statuses(object)) {
        if (status instanceof OffsetTypestate.SkippingOffset skipping) {
          add(
              AheadOffsets.Kind.RECORDS_SKIPPED,
              skipping.creation(),
              invocation.site(),
              invocation);
        }
        all |= status instanceof OffsetTypestate.PositionOffset;
      }
    }
    if (all) {
      consumers.stream()
          .flatMap(consumer -> PipelineJoining.polls(consumer, state).stream())
          .flatMap(poll -> poll.round().leftEarly().stream())
          .forEach(
              loop -> add(AheadOffsets.Kind.LOOP_LEFT_EARLY, invocation.site(), loop, invocation));
    }
  }

  private void add(AheadOffsets.Kind kind, Site site, Site other, Invocation invocation) {
    facts
        .consuming()
        .addAheadOffsets(new AheadOffsets(kind, site, other, invocation.frame().path()));
  }
}

package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The offsets that a recoverer sends to a transaction of its own, for the consumer that the
 * container gives it.
 *
 * <p>Source: {@code ConsumerAwareRecordRecoverer}, which {@code FailedRecordTracker} calls with the
 * record, the consumer and the exception.
 */
public record RecovererOffsets(FactCollector facts) {

  private static final String GIVEN_CONSUMER = "consumer of a recoverer";

  /** A handler whose recoverer sends them. */
  private record Sent(Site handler) {}

  /**
   * Returns the arguments for the recoverer of a new handler; none unless it takes the consumer.
   */
  static List<AbstractValue> argumentsOf(Invocation creation) {
    if (creation.argumentAs(0, Closure.class).filter(RecovererOffsets::takesConsumer).isEmpty()) {
      return List.of();
    }
    int consumer = creation.newObject(GIVEN_CONSUMER, Map.of()).id();
    return List.of(
        AbstractValue.opaque(),
        AbstractValue.derivedFrom(Set.of(consumer)),
        AbstractValue.opaque());
  }

  private static boolean takesConsumer(Closure recoverer) {
    return recoverer.code() instanceof Expression.Lambda lambda && lambda.parameters().size() == 3;
  }

  /**
   * Notes a call of {@code sendOffsetsToTransaction} if it is such a one, and returns whether it
   * is. It starts no pipeline, since the consumer is the listener's.
   */
  public boolean note(Invocation send) {
    Optional<Site> handler =
        send.argumentOrOpaque(1).sources().stream()
            .flatMap(id -> send.state().object(id, LibraryObject.class).stream())
            .filter(
                object -> object.type().is(GIVEN_CONSUMER) && send.frame().isIn(ScopeFact.class))
            .flatMap(consumer -> consumer.creation().stream())
            .findFirst();

    handler.map(Sent::new).ifPresent(facts::see);
    return handler.isPresent();
  }

  /** Returns whether the recoverer of the handler that is created at {@code handler} sends them. */
  boolean areSentBy(Site handler) {
    return facts.seen(Sent.class).contains(new Sent(handler));
  }
}

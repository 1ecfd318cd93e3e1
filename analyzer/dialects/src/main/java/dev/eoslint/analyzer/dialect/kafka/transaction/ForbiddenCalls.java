package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.Sightings;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.ProducerCall.Kind;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The interpreter goes on after a call that the producer's state forbids, but a real run throws
 * there. So nothing that follows such a call is proven.
 */
public final class ForbiddenCalls {
  private ForbiddenCalls() {}

  /** Looks at a call on a producer, before it runs. */
  public static void note(Invocation call) {
    for (Kind kind : Kind.values()) {
      if (kind.method().equals(call.method())) {
        call.receivers().forEach(producer -> note(kind, producer, call));
      }
    }
  }

  private static void note(Kind kind, int producer, Invocation call) {
    Set<Typestate> forbidding =
        call.state().statuses(producer).stream()
            .filter(status -> forbids(status, kind))
            .filter(status -> Sightings.before(call, producer).of(status).ownState())
            .collect(Collectors.toSet());
    if (!forbidding.isEmpty()) {
      Witnesses.mistake(call.site(), producer, forbidding, call.state());
    }
  }

  /** A producer that is not initialized may have no transactional id, and then it can send. */
  private static boolean forbids(Typestate status, Kind kind) {
    boolean known =
        status instanceof ProducerTypestate.Ready
            || status instanceof InTransaction
            || (status instanceof ProducerTypestate.Created && kind != Kind.SEND);
    return known && !ProtocolRecord.stateOf(status).allows(kind);
  }
}

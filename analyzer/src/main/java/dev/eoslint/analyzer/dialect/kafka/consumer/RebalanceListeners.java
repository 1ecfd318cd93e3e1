package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/** Runs the rebalance listeners that subscriptions name. */
public final class RebalanceListeners {

  private final FactCollector facts;

  public RebalanceListeners(FactCollector facts) {
    this.facts = facts;
  }

  /** Runs a rebalance listener; one that is not seen may set positions of its own. */
  public void run(int consumer, AbstractValue listener, Invocation invocation) {
    Optional<Instance> instance = invocation.state().object(listener, Instance.class);
    if (instance.isEmpty()) {
      facts.client(consumer).ifPresent(ClientFact::markKeepingPositions);
      return;
    }
    for (MethodSymbol assigned : instance.get().type().methods("onPartitionsAssigned", 1)) {
      hear(assigned, listener, invocation);
    }
    for (MethodSymbol revoked : instance.get().type().methods("onPartitionsRevoked", 1)) {
      hear(revoked, listener, invocation);
    }
  }

  /** Between a subscription and a rebalance anything may happen to the producers. */
  private static void hear(MethodSymbol method, AbstractValue listener, Invocation invocation) {
    State state = invocation.state();
    State path = state.fork();
    path.changeAllStatuses(Typestate::afterOtherMethods);
    invocation
        .engine()
        .invoke(
            method,
            listener,
            List.of(AbstractValue.opaque()),
            path,
            invocation.frame().elsewhere(),
            invocation.site());
    state.objectsWithStatus().forEach(id -> path.setStatuses(id, state.statuses(id)));
    State.join(List.of(state, path)).ifPresent(state::become);
  }
}

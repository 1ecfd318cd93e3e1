package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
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
public record RebalanceListeners(FactCollector facts) {

  /** Runs a rebalance listener; one that is not seen may set positions of its own. */
  public void run(int consumer, AbstractValue listener, Invocation invocation) {
    Optional<Instance> instance = invocation.state().object(listener, Instance.class);
    if (instance.isEmpty()) {
      facts.client(consumer).ifPresent(ClientFact::markKeepingPositions);
      return;
    }
    for (String event : List.of("onPartitionsAssigned", "onPartitionsRevoked")) {
      instance.get().type().methods(event, 1).forEach(method -> hear(method, listener, invocation));
    }
  }

  /** Between a subscription and a rebalance anything may happen to the producers. */
  private static void hear(MethodSymbol method, AbstractValue listener, Invocation invocation) {
    State state = invocation.state();
    State path = state.fork();
    path.changeAllStatuses(Typestate::afterOtherMethods);
    List<AbstractValue> partitions = List.of(AbstractValue.opaque());
    Frame frame = invocation.frame().elsewhere();
    invocation.engine().invoke(method, listener, partitions, path, frame, invocation.site());
    state.objectsWithStatus().forEach(id -> path.setStatuses(id, state.statuses(id)));
    State.join(List.of(state, path)).ifPresent(state::become);
  }
}

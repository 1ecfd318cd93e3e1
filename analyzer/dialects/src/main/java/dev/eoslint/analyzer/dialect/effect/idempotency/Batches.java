package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/** Tells the Kafka transactions whose abort repeats several records. It answers no call. */
public record Batches(FactCollector facts) implements CallObserver {

  /** Returns whether a call is in a transaction that is not seen to hold just one record. */
  public static boolean surround(Invocation call) {
    return KafkaTransactions.surround(call)
        && call.engine().semantics(Batches.class).stream()
            .anyMatch(batches -> batches.mayHoldSeveral(call));
  }

  private boolean mayHoldSeveral(Invocation call) {
    Trace trace = facts.trace();
    return call.frame().isIn(KafkaTransactions.Topology.class)
        || trace
            .delivery()
            .map(container -> trace.handling().batch() || container.batchElement().isPresent())
            .orElseGet(() -> trace.consumes() && !beginsForEachRecord(call));
  }

  private static boolean beginsForEachRecord(Invocation call) {
    List<Site> loopsOverRecords =
        call.frame().iterations().stream()
            .filter(loop ->
                loop.element().filter(it -> it.simpleName().equals("ConsumerRecord")).isPresent())
            .map(Frame.Iteration::loop)
            .toList();
    return KafkaTransactions.open(call.state(), call.frame()).stream()
        .anyMatch(transaction -> transaction.loops().stream().anyMatch(loopsOverRecords::contains));
  }
}

package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.kafka.consumer.Rounds;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.PipelineFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.AssumedPipeline;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the transactions that a poll loop runs without any of its records or offsets, as in a
 * sketch that sends a fixed text.
 */
final class LoopTransactions implements LibrarySemantics {

  private record InLoop(ClientFact consumer, ScopeFact transaction) {}

  private final FactCollector facts;
  private final Set<InLoop> seen = new LinkedHashSet<>();

  LoopTransactions(FactCollector facts) {
    this.facts = facts;
  }

  @Override
  public boolean concerns(String type, String method) {
    return method.equals(ProducerCall.Kind.COMMIT.method());
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }

  @Override
  public void observe(Invocation invocation) {
    for (InTransaction open : invocation.state().allStatuses(InTransaction.class)) {
      Rounds.processedIn(open, invocation.state()).stream()
          .flatMap(id -> facts.client(id).stream())
          .forEach(consumer -> seen.add(new InLoop(consumer, open.scope())));
    }
  }

  /** Assumes a pipeline for each, unless code shows one for the consumer or for the transaction. */
  void assumePipelines() {
    Set<Site> shown = new HashSet<>();
    for (PipelineFact pipeline : facts.pipelines()) {
      for (ScopeFact transaction : pipeline.transactions()) {
        shown.add(transaction.begin());
        pipeline.consumer().map(ClientFact::creation).ifPresent(shown::add);
      }
    }
    for (InLoop each : seen) {
      Site begin = each.transaction().begin();
      if (!shown.contains(begin) && !shown.contains(each.consumer().creation())) {
        facts.see(
            AssumedPipeline.class,
            model ->
                new AssumedPipeline(
                    model.consumer(each.consumer()), begin, /* mayBeUnused= */ false));
      }
    }
  }
}

package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.SynchronizedTransactions;
import dev.eoslint.analyzer.facts.TransactionBoundary;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.SenderCall;
import dev.eoslint.analyzer.model.SenderEffect;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records what a transactional sender does besides sending. Its flow lists no effects outside the
 * transactions that were found, although a caller may begin another.
 */
public record SenderCalls(FlowCode code, FactCollector facts) {

  public void record() {
    if (code.onlyProduces() && hasTransactionalProducer()) {
      code.events(event -> event.what() instanceof Event.Judged).forEach(this::recordIfDetached);
      Map<MethodSymbol, Boolean> open = new HashMap<>();
      code.events(this::mayChangeAnotherSystem)
          .filter(event ->
              event.frame().entered().stream()
                  .limit(1)
                  .allMatch(root -> open.computeIfAbsent(root, Callers::mayBeInTransaction)))
          .forEach(event -> facts.see(new SenderCall(code.flow().entry(), event.site())));
    }
  }

  /**
   * Adds an effect of a task or callback to the transactions that have started it, and cannot undo
   * it.
   */
  private void recordIfDetached(Event event) {
    List<TransactionBoundary> around =
        event.starters().stream()
            .flatMap(frame -> SynchronizedTransactions.boundariesAround(frame).stream())
            .toList();
    Accesses.effectOf(event)
        .filter(effect -> code.trace().afterCommit(event.frame()).isEmpty())
        .ifPresent(effect ->
            facts
                .synchronizedTransactions()
                .beginsAmong(around)
                .forEach(begin ->
                    facts.see(
                        new SenderEffect(effect, begin, /* inDatabaseTransaction= */ false))));
  }

  private boolean hasTransactionalProducer() {
    return code.events(Event::isSend)
        .flatMap(send -> code.producersAt(send.site()))
        .anyMatch(producer -> !producer.identities().isEmpty());
  }

  private boolean mayChangeAnotherSystem(Event event) {
    if (event.what() instanceof Event.Unseen call) {
      return call.risk() == Event.Risk.PAST_A_LIMIT
          || call.risk().mayHaveEffect(code.trace().meanings().isDropped(event.site()));
    }
    return Accesses.effectOf(event)
        .filter(effect -> effect.repetition() != Effect.Repetition.READS_ONLY)
        .isPresent();
  }
}

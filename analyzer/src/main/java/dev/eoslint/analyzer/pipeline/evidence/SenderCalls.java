package dev.eoslint.analyzer.pipeline.evidence;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.SenderCall;
import dev.eoslint.analyzer.pipeline.program.Accesses;
import dev.eoslint.analyzer.pipeline.program.FlowCode;

/**
 * Records what a transactional sender does besides sending. Its flow lists no effects outside the
 * transactions that were found, although a caller may begin another.
 */
public record SenderCalls(FlowCode code, FactCollector facts) {

  public void record() {
    if (code.onlyProduces() && hasTransactionalProducer()) {
      code.events(event -> mayHaveUnseenCaller(event) && mayChangeAnotherSystem(event))
          .forEach(event -> facts.see(new SenderCall(code.flow().entry(), event.site())));
    }
  }

  /**
   * A framework calls an endpoint, a job or a listener for events itself, and in no transaction.
   */
  private static boolean mayHaveUnseenCaller(Event event) {
    return event.frame().entered().stream()
        .limit(1)
        .flatMap(root -> root.declaration().annotations().stream())
        .noneMatch(each -> LibraryName.ENTRY_POINT_ANNOTATION.matches(each.simpleName()));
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

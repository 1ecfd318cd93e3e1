package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;

/**
 * The signs that a call without source both leaves the process and adds something, as {@code
 * gateway.charge(order)} on an injected client does. Without them, it is only an info.
 */
record CommandSigns(Invocation call, Collaborator target) {
  boolean arePresent() {
    return adds() && leavesProcess();
  }

  /** A call that is given a function may only run it, so a vague verb is not enough there. */
  private boolean adds() {
    OperationName name = target.operation(call.method());
    return name.mayAdd()
        || Guess.AMOUNT_CHANGING_METHOD.matches(call.method())
        || (!name.changes()
            && !new CallObjects(call).isGivenClosure()
            && target.guesser().occursIn(Guess.BUSINESS_WORD, target.describe(call.method())));
  }

  /** Nothing in memory is charged or mailed, but much is added to, written or posted. */
  private boolean leavesProcess() {
    OperationName name = target.operation(call.method());
    return (name.changes()
            && !name.hasOnly(Guess.IN_MEMORY_VERB)
            && !name.hasOnly(Guess.DISPATCHING_VERB))
        || Words.of(target.describe(call.method())).stream()
            .anyMatch(
                word ->
                    target.namesSystem(word)
                        && !Guess.LOCAL_OR_REMOTE_WORD.matches(word)
                        && !(word.equals("service") && makesResult(name)));
  }

  /** Any bean can be called a service, as in {@code pdf = pdfService.createPdf(order)}. */
  private boolean makesResult(OperationName name) {
    return name.hasOnly(Guess.IN_MEMORY_VERB) && !Syntax.isDropped(call.site(), call.frame());
  }
}

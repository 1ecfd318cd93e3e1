package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;

/**
 * Guesses from names whether a call without source code changes another system in a way that a
 * retry would repeat, as {@code gateway.charge(order)} on an injected client does. If the names do
 * not suggest that, a finding on the call is only an info.
 */
record CommandSigns(Invocation call, Collaborator target) {
  boolean arePresent() {
    return adds() && leavesProcess();
  }

  /**
   * Returns whether a second call seems to have a second effect. If the verb does not tell, as in
   * {@code payments.process(order)}, a business word in the names decides. A call that takes a
   * lambda is exempt from that guess, because it may do nothing but run the lambda.
   */
  private boolean adds() {
    OperationName name = target.operation(call.method());
    return name.namesAct()
        || (name.mayAdd() && storesNewObject())
        || Guess.AMOUNT_CHANGING_METHOD.matches(call.method())
        || (!name.changes()
            && !new CallObjects(call).isGivenClosure()
            && target.guesser().occursIn(Guess.BUSINESS_WORD, target.describe(call.method())));
  }

  /**
   * Returns whether a repository is given a new object of an unknown class. As with a repository
   * that is in the sources, that is taken to get a new id each time.
   */
  private boolean storesNewObject() {
    return target.endsWith(Guess.DATABASE_WORD)
        && call.arguments().size() == 1
        && call.state().projectTypeOf(call.arguments().getFirst()).isEmpty()
        && new CallObjects(call).elementsOf(call.arguments().getFirst()).isEmpty()
        && Syntax.argumentsAt(call.site(), call.frame())
            .anyMatch(Expression.Creation.class::isInstance);
  }

  /**
   * Returns whether the call seems to reach another system. A verb such as "charge" is enough.
   * Verbs such as "add", "write" and "post" also fit a list or an in-process event bus, so they
   * count only if the names also mention an external system.
   */
  private boolean leavesProcess() {
    OperationName name = target.operation(call.method());
    return (name.changes()
            && !name.hasOnly(Guess.IN_MEMORY_VERB)
            && !name.hasOnly(Guess.DISPATCHING_VERB))
        || Words.of(target.describe(call.method())).stream()
            .anyMatch(word ->
                target.namesSystem(word)
                    && !Guess.LOCAL_OR_REMOTE_WORD.matches(word)
                    && !(word.equals("service") && makesResult(name)));
  }

  /**
   * Returns whether the call seems only to build a value, as in {@code pdf =
   * pdfService.createPdf(order)}. The word "service" is then no sign of a remote call, since many
   * local beans have it in their name.
   */
  private boolean makesResult(OperationName name) {
    return name.hasOnly(Guess.IN_MEMORY_VERB) && !Syntax.isDropped(call.site(), call.frame());
  }
}

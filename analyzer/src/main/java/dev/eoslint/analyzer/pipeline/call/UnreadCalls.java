package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.UnreadCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/** Describes the calls in transactions that were not followed, so that each gets an outcome. */
record UnreadCalls(UnseenCalls unseen, Commands commands) {

  /**
   * A topology need not be transactional, and a call inside a jar is judged where the application
   * enters it.
   */
  Optional<UnreadCall> of(UnfollowedCall call) {
    if (!KafkaTransactions.surround(call.state(), call.frame())
        || call.frame().isIn(KafkaTransactions.Topology.class)
        || call.site().library().isPresent()) {
      return Optional.empty();
    }
    return unseen
        .describe(call, /* command= */ false)
        .filter(
            what ->
                what.risk() == Event.Risk.PAST_A_LIMIT
                    || what.risk() == Event.Risk.HOLDS_CLIENT
                    || what.risk().mayHaveEffect(Syntax.isDropped(call.site(), call.frame())))
        .map(
            what ->
                new UnreadCall(
                    call.site(),
                    "%s runs in a transaction, and %s."
                        .formatted(
                            what.isFunction() ? "This function" : "'" + what.call() + "'",
                            what.obstacle().predicate()),
                    what.obstacle().remedy(),
                    what.risk() != Event.Risk.HOLDS_CLIENT && staysInProcess(call)));
  }

  private boolean staysInProcess(UnfollowedCall call) {
    return commands.roleOf(call) == Commands.Role.HARMLESS
        && !commands.targetOf(call).isExternal()
        && call.type().flatMap(JavaType::symbol).filter(TypeSymbol::isInterface).isEmpty();
  }
}

package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;

/**
 * Tells when a call on an object of unread code must not be cleared. Such an object looks like
 * data, but a library may have handed it out as a handle to another system, as with the transaction
 * of a ledger or the vertex of a graph.
 */
final class ForeignObjects {
  private ForeignObjects() {}

  /** Returns whether a call seems to change an object that is not seen to live in memory only. */
  static boolean mayBeChangedBy(UnfollowedCall call, Collaborator target) {
    return seemsToChange(call, target)
        && !Commands.isStatic(call)
        && !isCreatedHere(call)
        && !target.staysInProcess()
        && !target.observes()
        && !Commands.staysInKafka(call, target)
        && !UnseenCalls.isInBuilderChain(call);
  }

  /**
   * Returns whether it is given data, and its verb adds something or its result is dropped. A
   * setter only fills a property.
   */
  private static boolean seemsToChange(UnfollowedCall call, Collaborator target) {
    String method = call.method();
    if (getsOnlyFunctions(call)
        || Guess.SETTING_METHOD.matches(method)
        || Guess.CONTAINER_METHOD.matches(method)) {
      return false;
    }
    return target.operation(method).mayAdd() || Syntax.isDropped(call.site(), call.frame());
  }

  static boolean getsOnlyFunctions(UnfollowedCall call) {
    return call.arguments().stream()
        .allMatch(each -> call.state().object(each, HeapObject.Closure.class).isPresent());
  }

  /** Returns whether the receiver, or the start of its chain, is made with {@code new}. */
  static boolean isCreatedHere(UnfollowedCall call) {
    return Syntax.receiverAt(call.site(), call.frame())
        .map(ForeignObjects::startOf)
        .map(start -> Syntax.initialiserOf(start, call.frame()).orElse(start))
        .map(ForeignObjects::startOf)
        .filter(Expression.Creation.class::isInstance)
        .isPresent();
  }

  private static Expression startOf(Expression chain) {
    return chain instanceof Expression.Call link
        ? link.scope().map(ForeignObjects::startOf).orElse(chain)
        : chain;
  }
}

package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.DroppedResults;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Duplicate checks whose source is not available, recognised by name. What they store is unknown,
 * so an effect that depends on their result is not reported.
 */
final class ExternalInboxes implements ThirdPartySemantics {

  private final Map<String, Boolean> judged = new HashMap<>();

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    boolean outside = invocation.type().filter(ExternalInboxes::isOutside).isPresent();
    if (!outside
        || invocation.receiver().isEmpty()
        || !isNamed(invocation)
        || (DroppedResults.includes(invocation) && !followsCheck(invocation))
        || isNoCheck(invocation)) {
      return Optional.empty();
    }
    String call = EffectReporter.callOf(invocation);
    AbstractValue result = invocation.derivedResult();
    return Optional.of(
        Checks.resultOf(Check.Kind.UNTRACKED, call, Store.unknown(), result, invocation));
  }

  /** A flag of the payload, as in {@code order.isProcessed()}, is the same in a retry. */
  private static boolean isNoCheck(Invocation call) {
    boolean ofPayload =
        call.arguments().isEmpty()
            && Checks.among(call.derivedResult().sources(), call.state()).isEmpty();
    return ofPayload || IdempotencyNames.handlesKey(call.method()) || isCommand(call);
  }

  /** {@code processedOrders.save(order)} is a mark only after a check, or if it answers as one. */
  private static boolean isCommand(Invocation call) {
    OperationName name = OperationName.of(call.method());
    return name.changes()
        && !name.overwrites()
        && !followsCheck(call)
        && !Guess.CLAIMING_VERB.matches(name.words().get(0));
  }

  private static boolean followsCheck(Invocation call) {
    return Checks.made(call.state()).stream()
        .anyMatch(check -> check.store().equals(Store.unknown()));
  }

  private static boolean isOutside(JavaType type) {
    return type.symbol().map(TypeSymbol::isInterface).orElse(true);
  }

  /** A store is asked about something, unlike a response that only has "inbox" in its name. */
  private boolean isNamed(Invocation invocation) {
    return (!invocation.arguments().isEmpty()
            && invocation.type().filter(type -> isInbox(type.simpleName())).isPresent())
        || isInbox(invocation.method());
  }

  private boolean isInbox(String name) {
    return judged.computeIfAbsent(name, IdempotencyNames::isInbox);
  }
}

package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.List;
import java.util.Optional;

/**
 * Follows an idempotency key through a body whose class is generated or of a library, as in {@code
 * Job.builder().idempotencyKey(id).build()}.
 */
record BodyKeys(EffectReporter reporter) implements CallObserver, FlowTracker {

  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  /**
   * Returns {@code text} with the key of the object that {@code call} has written into it, if that
   * has one.
   */
  static Optional<AbstractValue> serialized(
      AbstractValue object, AbstractValue text, Invocation call) {
    return BodyKey.in(object, name -> RequestKeys.isField(name, call), call.state())
        .map(key ->
            text.withSources(
                Label.BODY_KEY.at(call.site(), key.name(), key.value(), call.state())));
  }

  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    if (call.method().equals(Method.CONSTRUCTOR) && call.frame().isWatched()) {
      // Only its place tells a new body from another of its class.
      return result.returnedBy(call.site());
    } else if (call.arguments().isEmpty()) {
      // One field of a body does not hold the key of another.
      return call.method().startsWith("get") && !call.method().equals("getBytes")
          ? Label.BODY_KEY.off(result, call.state())
          : result;
    }
    Optional<String> field =
        call.receiver()
            .filter(any ->
                call.frame().isWatched()
                    || !result.sources().isEmpty()
                    || KafkaTransactions.surround(call))
            .flatMap(any -> fieldSetBy(call))
            .filter(name -> RequestKeys.isField(name, call));
    if (field.isEmpty()) {
      return result;
    }
    BodyKey key = new BodyKey(field.get(), call.lastArgument().orElseThrow());
    // The heap does not hold such an object, so a setter can only change its variable.
    Syntax.receiverAt(call.site(), call.frame())
        .map(BodyKeys::startOf)
        .ifPresent(holder -> setIn(holder, key, call));
    return key.on(result, call.site(), call.state());
  }

  private static void setIn(Expression holder, BodyKey key, Invocation call) {
    State state = call.state();
    String name = holder.simpleName().orElse("");
    state
        .variable(name)
        .ifPresent(body -> {
          if (Syntax.typed(holder, call.frame()).isParameter()) {
            key.setIn(body, state);
          }
          state.assign(name, key.on(body, call.site(), state));
        });
  }

  /** The answer to a request does not carry its key into the next one. */
  @Override
  public AbstractValue modelledResult(Invocation call, AbstractValue result) {
    return reporter.hasReported(call.site()) ? Label.BODY_KEY.off(result, call.state()) : result;
  }

  private static Optional<String> fieldSetBy(Invocation call) {
    if (call.arguments().size() > 1) {
      return call.argumentOrOpaque(0)
          .text()
          .filter(any ->
              call.arguments().size() == 2 && LibraryName.JSON_FIELD_SETTER.matches(call.method()));
    }
    String name = LibraryName.PROPERTY_OF_SETTER.partOf(call.method()).orElse(call.method());
    return Optional.of(Words.decapitalized(name)).filter(field -> !OperationName.of(field).asks());
  }

  /** Fluent setters return their object, as in {@code body.account(a).idempotencyKey(id)}. */
  private static Expression startOf(Expression chain) {
    return chain instanceof Expression.Call link && !link.arguments().isEmpty()
        ? link.scope().map(BodyKeys::startOf).orElse(chain)
        : chain;
  }
}

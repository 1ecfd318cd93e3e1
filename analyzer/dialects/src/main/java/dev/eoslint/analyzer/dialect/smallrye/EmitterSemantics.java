package dev.eoslint.analyzer.dialect.smallrye;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.mutiny.LazyCalls;
import dev.eoslint.analyzer.dialect.mutiny.Subscription;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.dialect.smallrye.channel.MessagingTypes;
import dev.eoslint.analyzer.dialect.smallrye.listener.ChannelSends;
import dev.eoslint.analyzer.dialect.smallrye.listener.ListenerRun;
import dev.eoslint.analyzer.dialect.smallrye.listener.MessageSemantics;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * The sends of {@code Emitter}, {@code MutinyEmitter} and the emitter of a transaction.
 *
 * <p>Source: {@code EmitterImpl} and {@code MutinyEmitterImpl} of SmallRye.
 */
record EmitterSemantics(Emitters emitters, MessageSemantics messages, FactCollector facts)
    implements LibrarySemantics, LazyCalls {

  private static final Set<String> SENDS = ApiTables.names("emitter-sends");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return channelOf(call)
        .map(channel -> isLazy(call) ? LazyCalls.defer(call) : send(channel, call));
  }

  @Override
  public Optional<AbstractValue> subscribed(Invocation call, Subscription subscription) {
    return channelOf(call).map(channel -> send(channel, call));
  }

  private Optional<Channel> channelOf(Invocation call) {
    return SENDS.contains(call.method()) && call.arguments().size() == 1
        ? emitters.channelOf(call)
        : Optional.empty();
  }

  /** The overload of {@code send} for a message returns nothing and sends at once. */
  private static boolean isLazy(Invocation call) {
    return call.isOn(MessagingTypes.MUTINY_EMITTER)
        && (call.method().equals("sendMessage")
            || (call.method().equals("send")
                && call.argument(0)
                    .flatMap(AbstractValue::typeIfOpaque)
                    .filter(type -> MessagingTypes.isMessage(type.name()))
                    .isEmpty()));
  }

  private AbstractValue send(Channel channel, Invocation call) {
    boolean inTransaction = call.isOn(MessagingTypes.TRANSACTIONAL_EMITTER);
    TracedStep send =
        new ChannelSends(facts)
            .add(
                channel,
                messages.topicOf(channel, call.argumentOrOpaque(0), call.site(), call.state()),
                call.site(),
                call.arguments(),
                inTransaction,
                Execution.of(call));
    AbstractValue outcome = call.derivedResult().withSources(Set.of(send.id()));
    if (call.method().endsWith("AndAwait")) {
      facts.trace().await(outcome, call);
    }
    ListenerRun.around(call.frame())
        .ifPresent(run -> {
          if (inTransaction) {
            run.sendsInTransaction(send);
          } else if (MessageSemantics.carriesAcknowledgment(
              call.arguments().get(0), call.state())) {
            run.sendsMessageOn(send);
            facts.trace().meanings().manages(call.site());
          }
        });
    return outcome;
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    LazyCalls.startOf(result, state)
        .filter(deferred -> call.contains(deferred.site()) && !mayBeMessage(deferred))
        .ifPresent(deferred ->
            emitters
                .channelOf(deferred.receiver(), state)
                .ifPresent(
                    channel -> facts.addHazard(neverSubscribed(channel, deferred.site(), frame))));
  }

  /** An argument of unknown type can be a message, for which {@code send} needs no subscriber. */
  private static boolean mayBeMessage(LazyCalls.Deferral deferred) {
    return deferred.method().equals("send")
        && deferred.arguments().stream()
            .flatMap(argument -> argument.alternatives().stream())
            .anyMatch(argument ->
                argument instanceof AbstractValue.Opaque opaque
                    && opaque
                        .type()
                        .filter(type -> !MessagingTypes.isMessage(type.name()))
                        .isEmpty());
  }

  private static DeliveryHazard neverSubscribed(Channel channel, Site send, Frame frame) {
    return EvidentHarms.unconfirmed(
        send,
        channel.topic(),
        send,
        false,
        frame.path(),
        Explanation.of(
            Explanation.SEND + " never happens: nothing subscribes to its Uni.",
            "A Uni does nothing until it has a subscriber, and this one is dropped.",
            "Return the Uni, or wait for it with await().indefinitely() on a worker thread."));
  }
}

package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channels;
import dev.eoslint.analyzer.dialect.smallrye.channel.Wiring;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What SmallRye does with the result of a listener: it waits for it, and sends it on. */
public record ListenerResults(
    Supplier<Optional<Channels>> channels, MessageSemantics messages, FactCollector facts)
    implements CallObserver {

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    ListenerRun.around(frame).ifPresent(run -> run.drops(result.sources()));
  }

  @Override
  public void answered(AbstractValue value, State state, Frame frame, Engine engine) {
    ListenerRun.around(frame)
        .ifPresent(run -> {
          // The listener has returned, and its interceptors have ended their transactions.
          Frame after = Frame.root(frame.type(), frame.method(), frame.self());
          Execution at = new Execution(state, after, engine);
          if (MessageSemantics.carriesAcknowledgment(value, state)) {
            run.markPassingMessageOn();
          }
          if (run.awaitsResult()) {
            await(value, run, at);
          }
          run.signature().mediator().outputs().forEach(output -> send(value, output, run, at));
        });
  }

  private void await(AbstractValue result, ListenerRun run, Execution at) {
    Set<Integer> sources = Sources.of(result, at.state());
    for (TracedStep send : run.trace().steps(TracedStep::isSend).toList()) {
      if (sources.contains(send.id())) {
        addWait(send.site(), Set.of(send.id()), at);
      } else if (run.mayReturnOutcomeOf(send) && !isAwaited(send, run)) {
        addWait(send.site(), Set.of(), at);
        run.confirms(send, Optional.empty());
      }
    }
  }

  private static boolean isAwaited(TracedStep send, ListenerRun run) {
    return !send.transactions().kafka().isEmpty()
        || run.trace()
            .steps(Operation.Basic.WAIT)
            .anyMatch(wait -> wait.sources().contains(send.id()));
  }

  private void send(AbstractValue result, Wiring.Endpoint output, ListenerRun run, Execution at) {
    channels
        .get()
        .flatMap(all -> all.outgoing(output.channel()))
        .ifPresent(channel -> {
          Value topic = messages.topicOf(channel, result, output.site(), at.state());
          TracedStep send =
              new ChannelSends(facts)
                  .add(channel, topic, output.site(), List.of(result), false, at);
          addWait(output.site(), Set.of(send.id()), at);
          run.confirms(send, confirmationOfResult(run));
        });
  }

  private static Optional<Claim.Confirmation> confirmationOfResult(ListenerRun run) {
    return switch (run.signature().acknowledgment()) {
      case POST_PROCESSING -> Optional.of(Claim.Confirmation.AWAITED);
      case PRE_PROCESSING -> Optional.of(Claim.Confirmation.IGNORED);
      case MANUAL, NONE ->
          Optional.of(Claim.Confirmation.AWAITED)
              .filter(
                  any -> run.passesMessageOn() && !run.trace().has(Operation.Basic.ACKNOWLEDGE));
    };
  }

  private void addWait(Site site, Set<Integer> sends, Execution at) {
    facts
        .trace()
        .add(
            Operation.Basic.WAIT,
            site,
            List.of(AbstractValue.derivedFrom(sends)),
            at.state(),
            at.frame());
  }
}

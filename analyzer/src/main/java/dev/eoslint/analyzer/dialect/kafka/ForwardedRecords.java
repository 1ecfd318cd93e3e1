package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.consumer.PipelineJoining;
import dev.eoslint.analyzer.dialect.kafka.producer.CallbackAttention;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.SendingFacts;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sends that forward polled records outside a transaction. */
final class ForwardedRecords {
  private final FactCollector facts;
  private final Map<Site, SendingFacts.Unchecked> passedIn = new HashMap<>();

  ForwardedRecords(FactCollector facts) {
    this.facts = facts;
  }

  void sent(int producer, Invocation send) {
    Optional<Site> creation = facts.client(producer).map(ClientFact::creation);
    for (int source : Sources.ofAll(send.arguments(), send.state())) {
      for (ConsumerTypestate.Polled poll : PipelineJoining.polls(source, send.state())) {
        if (poll.subscription() == ConsumerTypestate.Subscription.GROUP) {
          facts
              .sending()
              .add(
                  new DeliveryDependency(
                      send.site(), creation, poll.site(), DeliveryDependency.Kind.CONSUMED_INPUT));
        }
        if (creation.isEmpty() && !OpenTransactions.mayBeOpen(send.state())) {
          notePassedIn(send);
        }
      }
    }
  }

  private void notePassedIn(Invocation send) {
    CallbackAttention.Attention callback =
        CallbackAttention.attention(send.argument(1), send.state());
    if (!callback.looks()) {
      List<CallStep> path = send.frame().path();
      ClientFact unknown =
          new ClientFact(
              send.site(),
              Framework.KAFKA_CLIENTS,
              path,
              facts.program(),
              List.of(ClientConfig.unknown(ClientRole.PRODUCER)));
      Value topic = KafkaClientSemantics.topicOf(send.arguments().get(0), send.state());
      passedIn.put(
          send.site(),
          new SendingFacts.Unchecked(send.site(), topic, unknown, callback.site(), path));
    }
  }

  /** Sees that the result of the call at {@code call} is not used. */
  void dropped(Site call) {
    Optional.ofNullable(passedIn.remove(call)).ifPresent(facts.sending()::addPassedIn);
  }
}

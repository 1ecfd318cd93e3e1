package dev.eoslint.analyzer.dialect.smallrye.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.smallrye.channel.Channel;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.TracedStep;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** Records the sends to outgoing Kafka channels. */
public record ChannelSends(FactCollector facts) {

  /**
   * Records a send.
   *
   * @param operands what is sent
   * @param inTransaction whether the emitter of a transaction sends it
   */
  public TracedStep add(
      Channel channel,
      Value topic,
      Site site,
      List<AbstractValue> operands,
      boolean inTransaction,
      Execution at) {
    Action.Send send = new Action.Send(site, topic, false, at.frame().path());
    if (inTransaction) {
      facts.addToEnclosing(send, at.frame());
    } else if (channel.client().identities().isEmpty()) {
      if (channel.isComplete()) {
        facts.addPlainSend(send);
      }
    } else if (!channel.isExposed()) {
      withoutTransaction(channel, send, facts.trace().isWrapped(site, at.frame()))
          .ifPresent(facts::addHazard);
    }
    // A transaction of SmallRye is bound to its emitter, not to the thread.
    Operation.Template rules = new Operation.Template(false, false, SmallRyeWording.OF_SENDS);
    Operation operation =
        new Operation.Send(topic, Optional.of(channel.client()), Optional.of(rules));
    return facts.trace().add(operation, site, operands, at.state(), at.frame());
  }

  /** The connector initializes the transactions of such a producer, but never begins one. */
  private static Optional<DeliveryHazard> withoutTransaction(
      Channel channel, Action.Send send, boolean wrapped) {
    return channel
        .settings("transactional.id")
        .filter(id -> id.usualText().filter(String::isEmpty).isEmpty())
        .findFirst()
        .map(id ->
            new DeliveryHazard.SendWithoutTransaction(
                send.site(),
                id.site(),
                "Inject KafkaTransactions and send in withTransaction().",
                send.path(),
                Explanation.NONE
                    .withMessage(
                        "Channel '%s' has a transactional.id, but this send is in no transaction."
                            .formatted(channel.name()))
                    .withWhy(
                        "Only KafkaTransactions begins one, so the producer rejects every"
                            + " record."),
                Optional.of(
                        "This assumes that no annotation or interceptor of the method begins one.")
                    .filter(any -> wrapped),
                /* unreadSettings= */ false));
  }
}

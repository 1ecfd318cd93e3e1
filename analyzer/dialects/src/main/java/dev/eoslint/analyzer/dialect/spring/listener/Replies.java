package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotation;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the container sends for a listener with {@code @SendTo}, before it commits. */
record Replies(ProducerFactories producers, ListenerConsumers consumers) {

  /**
   * The result of a listener.
   *
   * @param producer the factory of the reply template, if the container's factory names one
   */
  record Reply(Action.Send send, Optional<ClientFact> producer) {

    boolean isPlain() {
      return producer.filter(factory -> factory.identities().isEmpty()).isPresent();
    }
  }

  Optional<Reply> of(Listener listener, ListenerContainers.Container container, Execution at) {
    MethodSymbol method = listener.method();
    if (method.declaration().returnType().name().equals("void")) {
      return Optional.empty();
    }
    Optional<ClientFact> producer =
        at.attribute(container.factory(), ContainerSemantics.REPLY_TEMPLATE)
            .flatMap(template -> producers.of(template, at));
    return Stream.concat(
            MergedAnnotations.on(method, SpringTypes.SEND_TO).stream(),
            MergedAnnotations.on(method.owner(), SpringTypes.SEND_TO).stream())
        .findFirst()
        .map(sendTo ->
            new Reply(
                new Action.Send(sendTo.site(), topic(sendTo, at), false, List.of()), producer));
  }

  /** Without a value a header names the topic; <code>!{...}</code> is evaluated for each record. */
  private Value topic(MergedAnnotation sendTo, Execution at) {
    return sendTo.elements("value").stream()
        .map(topic -> consumers.resolve(topic, at))
        .filter(topic -> !topic.display().contains("!{"))
        .findFirst()
        .orElseGet(() -> Value.unknown(sendTo.site()));
  }

  /**
   * States the reply as an output. Spring Boot's reply template has the only producer factory.
   *
   * @param transaction the container's transaction, if it has one
   */
  static void state(Reply reply, Optional<ScopeFact> transaction, FlowFact flow) {
    Site site = reply.send().site();
    Value topic = reply.send().topic();
    Optional<ClientFact> own = transaction.flatMap(ScopeFact::producer);
    if (reply.isPlain() || (transaction.isEmpty() && reply.producer().isEmpty())) {
      flow.writes(
          site,
          topic,
          reply.producer(),
          Claim.Confirmation.IGNORED,
          "The container does not wait for the send of the listener's result.");
    } else if (own.isPresent()
        && reply.producer().filter(other -> !other.isSameClient(own.get())).isEmpty()) {
      flow.writes(
          site,
          topic,
          own,
          Claim.Confirmation.IN_TRANSACTION,
          "The container sends the listener's result in its transaction.");
    } else {
      flow.writes(site, topic, reply.producer(), Optional.empty());
    }
  }
}

package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.producer.ProducerCreation;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clients that code takes from a factory and drives itself.
 *
 * <p>Source: {@code DefaultKafkaConsumerFactory.createKafkaConsumer} and {@code
 * DefaultKafkaProducerFactory.createProducer}.
 */
record FactoryClients(ProducerFactories factories, ModuleContext module, TemplateGuards guards) {

  Optional<AbstractValue> call(Invocation call, Optional<ClientFact> factory) {
    return switch (call.method()) {
      case "createConsumer" -> factory.map(known -> consumer(known, call));
      case "createProducer" ->
          call.isOn(SpringTypes.PRODUCER_FACTORY) || call.isOn(SpringTypes.DEFAULT_PRODUCER_FACTORY)
              ? withOwnPrefix(factory, call).or(() -> factory).map(fact -> producer(fact, call))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  /** No container turns auto-commit off for this consumer, so Kafka's default applies. */
  private AbstractValue consumer(ClientFact factory, Invocation call) {
    ClientFact fact =
        new ClientFact(
            call.site(),
            Framework.KAFKA_CLIENTS,
            call.frame().path(),
            module.facts().program(),
            factory.configs().stream().map(BootSettings::withoutContainer).toList());
    given(call, 3).ifPresent(properties -> Overrides.of(properties, call.state()).applyTo(fact));
    // A single argument is the suffix of the client id.
    given(call, 0)
        .filter(group -> call.arguments().size() > 1)
        .ifPresent(group -> set("group.id", group.asValue(), call, fact));
    AbstractValue.Reference consumer = call.newObject(KafkaTypes.KAFKA_CONSUMER, Map.of());
    call.state()
        .setStatus(
            consumer.id(), new ConsumerTypestate.Idle(ConsumerTypestate.Subscription.UNSEEN));
    module.facts().addConsumer(consumer.id(), fact);
    return consumer;
  }

  /** A prefix in the call replaces that of the factory, whichever factory it is. */
  private Optional<ClientFact> withOwnPrefix(Optional<ClientFact> factory, Invocation call) {
    if (given(call, 0).isEmpty()) {
      return Optional.empty();
    }
    ClientFact fact =
        new ClientFact(
            call.site(),
            Framework.SPRING_KAFKA,
            call.frame().path(),
            module.facts().program(),
            factory
                .map(ClientFact::configs)
                .orElseGet(() -> List.of(ClientConfig.unknown(ClientRole.PRODUCER))));
    TransactionalIdentity prefix = PrefixSemantics.prefix(call);
    set(ProducerFactories.TRANSACTIONAL_ID, prefix.value(), call, fact);
    fact.addIdentity(prefix);
    module.facts().addProducer(fact);
    return Optional.of(fact);
  }

  private AbstractValue producer(ClientFact fact, Invocation call) {
    AbstractValue.Reference producer =
        call.newObject(KafkaTypes.KAFKA_PRODUCER, ProducerCreation.surroundings(call));
    if (isReady(fact, call.frame())) {
      call.state()
          .setStatus(
              producer.id(),
              new ProducerTypestate.Ready(
                  call.site(), ProducerCall.Kind.INITIALISE, Optional.empty()));
      Witnesses.establish(producer.id(), call.state(), call.frame());
    } else {
      call.state().setStatus(producer.id(), new ProducerTypestate.Unseen());
    }
    module.facts().attach(producer.id(), fact);
    return producer;
  }

  /**
   * Returns whether the factory hands out a transactional producer without an open transaction. It
   * initializes each one, and lends it to one caller at a time. Code that asks whether there are
   * transactions may have a branch for a factory without any.
   */
  private boolean isReady(ClientFact factory, Frame frame) {
    return factories.isTransactional(factory)
        && !guards.asksAny("transactionCapable", "isTransactional")
        && !mayShareContainersProducer(frame);
  }

  /** Returns whether a listener may get its container's producer, as before Spring Kafka 3.0. */
  private boolean mayShareContainersProducer(Frame frame) {
    return frame
            .scopes(ScopeFact.class)
            .anyMatch(scope -> scope.kind() == TransactionScope.Kind.LISTENER_CONTAINER)
        && module
            .dependencies()
            .version("org.springframework.kafka:spring-kafka")
            .filter(version -> version.major() >= 3)
            .isEmpty();
  }

  private static Optional<AbstractValue> given(Invocation call, int index) {
    return call.argument(index).filter(value -> !(value instanceof AbstractValue.Null));
  }

  private static void set(String key, Value value, Invocation call, ClientFact client) {
    new Overrides(List.of(new Setting(key, value, call.site(), key, false)), true).applyTo(client);
  }
}

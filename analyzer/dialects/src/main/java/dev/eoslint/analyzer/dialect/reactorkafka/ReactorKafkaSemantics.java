package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.kafka.KafkaClientSemantics;
import dev.eoslint.analyzer.dialect.reactor.Publisher;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls that build options, receivers, senders and records. */
record ReactorKafkaSemantics(Options options, Clients clients) implements LibrarySemantics {

  /** Attribute of a record to send and of its result. */
  static final String CORRELATION = "correlationMetadata";

  private static final String CONTENT = "content";

  @Override
  public boolean knowsType(String qualifiedName) {
    return ReactorKafkaTypes.isKnown(qualifiedName);
  }

  /** A bean method may return the records of a receiver, for a component to subscribe to. */
  @Override
  public boolean followsBeansOf(String qualifiedName) {
    return ReactorKafkaTypes.BEANS.contains(qualifiedName) || qualifiedName.equals(Publisher.FLUX);
  }

  /** These types report their failures to a subscriber. */
  @Override
  public Optional<List<Failure>> failures(Invocation call) {
    return ReactorKafkaTypes.isKnown(call.typeName()) ? Optional.of(List.of()) : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    boolean creates = call.method().equals("create") || call.method().equals("<init>");
    return switch (ReactorKafkaTypes.of(call)) {
      case ReactorKafkaTypes.RECEIVER_OPTIONS, ReactorKafkaTypes.SENDER_OPTIONS ->
          Optional.of(options.call(call));
      case ReactorKafkaTypes.RECEIVER, ReactorKafkaTypes.CONSUMER_TEMPLATE ->
          creates ? Optional.of(clients.create(ClientRole.CONSUMER, call)) : Optional.empty();
      case ReactorKafkaTypes.SENDER, ReactorKafkaTypes.PRODUCER_TEMPLATE ->
          creates ? Optional.of(clients.create(ClientRole.PRODUCER, call)) : Optional.empty();
      case ReactorKafkaTypes.SENDER_RECORD ->
          creates ? Optional.of(record(call)) : correlation(call);
      case ReactorKafkaTypes.SENDER_RESULT -> correlation(call);
      default -> Optional.empty();
    };
  }

  @Override
  public void resultDropped(AbstractValue result, Site call, State state, Frame frame) {
    options.dropped(call);
  }

  private static AbstractValue record(Invocation call) {
    Value topic = KafkaClientSemantics.topicOf(call.argumentOrOpaque(0), call.state());
    return call.newObject(
        ReactorKafkaTypes.SENDER_RECORD,
        Map.of(
            KafkaClientSemantics.TOPIC,
            AbstractValue.of(topic),
            CONTENT,
            AbstractValue.derivedFrom(Sources.ofAll(call.arguments(), call.state())),
            CORRELATION,
            call.argumentOrOpaque(call.arguments().size() - 1)));
  }

  private static Optional<AbstractValue> correlation(Invocation call) {
    return call.receiver()
        .filter(any -> call.method().equals(CORRELATION))
        .flatMap(holder -> call.state().attribute(holder, CORRELATION));
  }
}

package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.engine.spi.Invocation;
import java.util.Set;

/** Qualified names of Reactor Kafka and of Spring's templates around it. */
final class ReactorKafkaTypes {

  static final String RECEIVER = "reactor.kafka.receiver.KafkaReceiver";
  static final String RECEIVER_OPTIONS = "reactor.kafka.receiver.ReceiverOptions";
  static final String RECEIVER_RECORD = "reactor.kafka.receiver.ReceiverRecord";
  static final String RECEIVER_OFFSET = "reactor.kafka.receiver.ReceiverOffset";
  static final String SENDER = "reactor.kafka.sender.KafkaSender";
  static final String SENDER_OPTIONS = "reactor.kafka.sender.SenderOptions";
  static final String SENDER_RECORD = "reactor.kafka.sender.SenderRecord";
  static final String SENDER_RESULT = "reactor.kafka.sender.SenderResult";
  static final String OUTBOUND = "reactor.kafka.sender.KafkaOutbound";
  static final String MANAGER = "reactor.kafka.sender.TransactionManager";
  static final String CONSUMER_TEMPLATE =
      "org.springframework.kafka.core.reactive.ReactiveKafkaConsumerTemplate";
  static final String PRODUCER_TEMPLATE =
      "org.springframework.kafka.core.reactive.ReactiveKafkaProducerTemplate";

  private static final String DEFAULT_RECEIVER =
      "reactor.kafka.receiver.internals.DefaultKafkaReceiver";
  private static final String DEFAULT_SENDER = "reactor.kafka.sender.internals.DefaultKafkaSender";

  /** The types of which applications declare beans. */
  static final Set<String> BEANS =
      Set.of(
          DEFAULT_RECEIVER,
          DEFAULT_SENDER,
          RECEIVER,
          RECEIVER_OPTIONS,
          SENDER,
          SENDER_OPTIONS,
          MANAGER,
          CONSUMER_TEMPLATE,
          PRODUCER_TEMPLATE);

  private static final Set<String> DATA =
      Set.of(RECEIVER_RECORD, RECEIVER_OFFSET, SENDER_RECORD, SENDER_RESULT, OUTBOUND);

  private ReactorKafkaTypes() {}

  static boolean isKnown(String qualifiedName) {
    return BEANS.contains(qualifiedName) || DATA.contains(qualifiedName);
  }

  /** Returns the type that {@code call} belongs to, with an interface for its implementation. */
  static String of(Invocation call) {
    return switch (call.typeName()) {
      case DEFAULT_RECEIVER -> RECEIVER;
      case DEFAULT_SENDER -> SENDER;
      default -> call.typeName();
    };
  }
}

package dev.eoslint.analyzer.dialect.smallrye.channel;

import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Set;
import java.util.stream.Stream;

/** Qualified names of MicroProfile Reactive Messaging and SmallRye. */
public final class MessagingTypes {

  private static final String SPECIFICATION = "org.eclipse.microprofile.reactive.messaging.";
  private static final String SMALLRYE = "io.smallrye.reactive.messaging.";
  private static final String KAFKA = SMALLRYE + "kafka.";

  public static final String INCOMING = SPECIFICATION + "Incoming";
  public static final String OUTGOING = SPECIFICATION + "Outgoing";
  public static final String ACKNOWLEDGMENT = SPECIFICATION + "Acknowledgment";
  public static final String MESSAGE = SPECIFICATION + "Message";
  public static final String BLOCKING = SMALLRYE + "annotations.Blocking";
  public static final String VIRTUAL_THREAD = "io.smallrye.common.annotation.RunOnVirtualThread";
  public static final String MUTINY_EMITTER = SMALLRYE + "MutinyEmitter";
  public static final String KAFKA_RECORD = KAFKA + "KafkaRecord";
  public static final String OUTGOING_RECORD = KAFKA + "OutgoingKafkaRecord";
  public static final String TRANSACTIONS = KAFKA + "transactions.KafkaTransactions";
  public static final String TRANSACTIONAL_EMITTER = KAFKA + "transactions.TransactionalEmitter";

  static final Set<String> CHANNEL =
      Set.of(SPECIFICATION + "Channel", SMALLRYE + "annotations.Channel");

  private static final Set<String> EMITTERS =
      Set.of(
          SPECIFICATION + "Emitter",
          SMALLRYE + "annotations.Emitter",
          MUTINY_EMITTER,
          TRANSACTIONS,
          KAFKA + "reply.KafkaRequestReply");

  private static final Set<String> BATCHES =
      Set.of(KAFKA + "KafkaRecordBatch", KAFKA + "IncomingKafkaRecordBatch");

  private static final Set<String> MESSAGES =
      Set.of(MESSAGE, KAFKA_RECORD, KAFKA + "IncomingKafkaRecord", OUTGOING_RECORD);

  private static final Set<String> OTHERS =
      Set.of(INCOMING, OUTGOING, ACKNOWLEDGMENT, BLOCKING, VIRTUAL_THREAD, TRANSACTIONAL_EMITTER);

  private MessagingTypes() {}

  /** Returns whether this is one of the types that the dialect asks for. */
  public static boolean isKnown(String name) {
    return Stream.of(CHANNEL, EMITTERS, BATCHES, MESSAGES, OTHERS)
        .anyMatch(names -> names.contains(name));
  }

  /** Returns whether code sends to a channel through an injected object of this type. */
  public static boolean isEmitter(String name) {
    return EMITTERS.contains(name);
  }

  /** Returns whether this is the envelope of a payload, which has to be acknowledged. */
  public static boolean isMessage(String name) {
    return MESSAGES.contains(name) || BATCHES.contains(name);
  }

  /** Returns whether a parameter of this type takes all records of a poll. */
  public static boolean isBatch(JavaType type) {
    return BATCHES.contains(type.name())
        || type.is("java.util.List")
        || type.is("org.apache.kafka.clients.consumer.ConsumerRecords")
        || (type.is(MESSAGE) && type.elementType().filter(MessagingTypes::isBatch).isPresent());
  }

  /** Returns whether a parameter or result of this type stands for any number of items. */
  public static boolean isStream(JavaType type) {
    return LibraryName.MESSAGING_STREAM_TYPE.matches(type.simpleName());
  }
}

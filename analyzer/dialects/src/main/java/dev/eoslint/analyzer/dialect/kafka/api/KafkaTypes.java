package dev.eoslint.analyzer.dialect.kafka.api;

import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Qualified names of kafka-clients. */
public final class KafkaTypes {

  public static final String PRODUCERS = "org.apache.kafka.clients.producer.";
  public static final String CONSUMERS = "org.apache.kafka.clients.consumer.";

  public static final String KAFKA_PRODUCER = PRODUCERS + "KafkaProducer";
  static final String PRODUCER = PRODUCERS + "Producer";
  public static final String KAFKA_CONSUMER = CONSUMERS + "KafkaConsumer";
  public static final String CONSUMER = CONSUMERS + "Consumer";

  /** A record to send. */
  public static final String PRODUCER_RECORD = PRODUCERS + "ProducerRecord";

  public static final String KAFKA_SHARE_CONSUMER = CONSUMERS + "KafkaShareConsumer";
  static final String SHARE_CONSUMER = CONSUMERS + "ShareConsumer";
  public static final String CONSUMER_RECORD = CONSUMERS + "ConsumerRecord";
  public static final String CONSUMER_RECORDS = CONSUMERS + "ConsumerRecords";
  public static final String GROUP_METADATA = CONSUMERS + "ConsumerGroupMetadata";
  public static final String OFFSET_AND_METADATA = CONSUMERS + "OffsetAndMetadata";
  public static final String TOPIC_PARTITION = "org.apache.kafka.common.TopicPartition";
  public static final String PARTITION_INFO = "org.apache.kafka.common.PartitionInfo";
  public static final String HEADERS = "org.apache.kafka.common.header.Headers";
  public static final String ISOLATION_LEVEL = "org.apache.kafka.common.IsolationLevel";

  public static final String EXIT = "org.apache.kafka.common.utils.Exit";

  public static final String CALLBACK = PRODUCERS + "Callback";

  private static final Set<String> KNOWN = ApiTables.types("kafka-types");

  public static final Set<String> PRODUCER_TYPES = Set.of(KAFKA_PRODUCER, PRODUCER);
  private static final Set<String> DATA =
      Set.of(
          PRODUCER_RECORD,
          CONSUMER_RECORD,
          CONSUMER_RECORDS,
          PRODUCERS + "RecordMetadata",
          OFFSET_AND_METADATA,
          TOPIC_PARTITION,
          PARTITION_INFO,
          GROUP_METADATA);
  private static final Set<String> CONSUMER_TYPES = Set.of(KAFKA_CONSUMER, CONSUMER);
  private static final Set<String> SHARE_CONSUMER_TYPES =
      Set.of(KAFKA_SHARE_CONSUMER, SHARE_CONSUMER);

  private KafkaTypes() {}

  public static boolean isKnown(String qualifiedName) {
    return KNOWN.contains(qualifiedName) || KafkaExceptions.isKnown(qualifiedName);
  }

  /** Returns whether a type only carries data, so that reading it does not fail. */
  public static boolean isData(String qualifiedName) {
    return DATA.contains(qualifiedName);
  }

  public static boolean isProducer(Optional<JavaType> type) {
    return type.filter(known -> PRODUCER_TYPES.contains(known.name())).isPresent();
  }

  public static boolean isConsumer(Optional<JavaType> type) {
    return type.filter(known -> CONSUMER_TYPES.contains(known.name())).isPresent();
  }

  public static boolean isShareConsumer(Optional<JavaType> type) {
    return type.filter(known -> SHARE_CONSUMER_TYPES.contains(known.name())).isPresent();
  }

  public static JavaType records() {
    return JavaType.library(CONSUMER_RECORDS)
        .withArguments(List.of(JavaType.library(CONSUMER_RECORD)));
  }
}

package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Qualified names of Kafka Streams, and of Spring's classes around it. */
final class StreamsTypes {

  private static final String STREAMS = "org.apache.kafka.streams.";
  private static final String DSL = STREAMS + "kstream.";
  private static final String PROCESSOR = STREAMS + "processor.";

  static final String KAFKA_STREAMS = STREAMS + "KafkaStreams";
  static final String STREAMS_CONFIG = STREAMS + "StreamsConfig";
  static final String BUILDER = STREAMS + "StreamsBuilder";

  /** The builder before Kafka Streams 1.0. */
  static final String OLD_BUILDER = DSL + "KStreamBuilder";

  static final String TOPOLOGY = STREAMS + "Topology";
  static final String STREAM = DSL + "KStream";
  static final String BRANCHED = DSL + "Branched";
  static final String RECORD = PROCESSOR + "api.Record";
  static final String SPRING_CONFIGURATION =
      "org.springframework.kafka.config.KafkaStreamsConfiguration";
  static final String SPRING_FACTORY = "org.springframework.kafka.config.StreamsBuilderFactoryBean";

  private static final Set<String> TAKING_CODE = ApiTables.types("streams-builders");
  private static final Map<String, String> RESULTS = ApiTables.pairs("streams-results");

  private static final Set<String> CONTEXTS =
      Set.of(
          PROCESSOR + "ProcessorContext",
          PROCESSOR + "api.ProcessorContext",
          PROCESSOR + "api.ProcessingContext",
          PROCESSOR + "api.FixedKeyProcessorContext");

  private static final Set<String> OTHERS = ApiTables.types("streams-types");

  private StreamsTypes() {}

  static boolean isKnown(String name) {
    return TAKING_CODE.contains(name) || CONTEXTS.contains(name) || OTHERS.contains(name);
  }

  /** Returns whether {@code name} is a type whose methods take code that runs for each record. */
  static boolean takesCode(String name) {
    return TAKING_CODE.contains(name);
  }

  /** Returns whether an object of this type is a topology that is still being built. */
  static boolean isUnderConstruction(String name) {
    return takesCode(name) && !name.equals(TOPOLOGY);
  }

  static boolean isContext(String name) {
    return CONTEXTS.contains(name);
  }

  /** Returns which argument of a method names a topic that the topology writes to, if one does. */
  static Optional<Integer> topicArgument(String type, String method) {
    boolean writesStream = type.equals(STREAM) && (method.equals("to") || method.equals("through"));
    return writesStream
        ? Optional.of(0)
        : Optional.of(1).filter(second -> type.equals(TOPOLOGY) && method.equals("addSink"));
  }

  /** Returns what {@code method} of {@code type} gives. */
  static AbstractValue result(String type, String method) {
    if (type.equals(STREAM) && method.equals("branch")) {
      return AbstractValue.ofType(JavaType.library(STREAM).withArrayDepth(1));
    }
    String owner = JavaType.library(type).simpleName();
    return Optional.ofNullable(RESULTS.getOrDefault(owner + "." + method, RESULTS.get(owner)))
        .filter(any -> takesCode(type))
        .map(result -> JavaType.library(STREAMS + result))
        .map(AbstractValue::ofType)
        .orElseGet(AbstractValue::opaque);
  }
}

package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.dialect.kafka.api.TopicLabels;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;
import java.util.Set;

/**
 * The topic header of a Spring {@code Message}.
 *
 * <p>Source: {@code MessagingMessageConverter.fromMessage} of Spring for Apache Kafka.
 */
final class TopicHeaders implements LibrarySemantics {
  private static final String KAFKA_HEADERS = "org.springframework.kafka.support.KafkaHeaders";
  private static final String TOPIC = "kafka_topic";
  private static final Set<String> TAKING_MAPS =
      Set.of(
          "org.springframework.messaging.MessageHeaders",
          "org.springframework.messaging.support.GenericMessage");

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(KAFKA_HEADERS) || TAKING_MAPS.contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return typeName.equals(KAFKA_HEADERS) && field.equals("TOPIC")
        ? Optional.of(AbstractValue.known(TOPIC, site))
        : Optional.empty();
  }

  /** The type of a builder is lost along a chain of calls, so the header's name identifies it. */
  @Override
  public Optional<AbstractValue> call(Invocation call) {
    Optional<AbstractValue> topic =
        switch (call.method()) {
          case "setHeader", "setHeaderIfAbsent" ->
              call.argument(1)
                  .filter(any -> call.argumentOrOpaque(0).text().filter(TOPIC::equals).isPresent());
          case "copyHeaders", "copyHeadersIfAbsent" -> inMap(call);
          case "<init>" -> TAKING_MAPS.contains(call.typeName()) ? inMap(call) : Optional.empty();
          default -> Optional.empty();
        };
    return topic.map(name -> addressed(name, call));
  }

  private static AbstractValue addressed(AbstractValue topic, Invocation call) {
    AbstractValue message =
        call.derivedResult().withSources(Sources.ofAll(call.arguments(), call.state()));
    boolean keepsTopic =
        call.method().endsWith("IfAbsent")
            && call.receiver()
                .flatMap(builder -> TopicLabels.of(builder, call.state()))
                .isPresent();
    return keepsTopic ? message : TopicLabels.addressed(message, topic, call);
  }

  private static Optional<AbstractValue> inMap(Invocation call) {
    return call.lastArgument()
        .flatMap(headers -> ConfigMap.of(headers, call.state()))
        .map(headers -> headers.entries().get(TOPIC))
        .map(ConfigMap.Entry::value);
  }
}

package dev.eoslint.analyzer.dialect.micronaut;

import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Set;

/** Qualified names of Micronaut that the dialect knows. */
final class MicronautTypes {

  static final String KAFKA = "io.micronaut.configuration.kafka";
  static final String LISTENER = KAFKA + ".annotation.KafkaListener";
  static final String CLIENT = KAFKA + ".annotation.KafkaClient";
  static final String TOPIC = KAFKA + ".annotation.Topic";
  static final String EXCEPTION_HANDLER = KAFKA + ".exceptions.KafkaListenerExceptionHandler";
  static final String DEFAULT_EXCEPTION_HANDLER =
      KAFKA + ".exceptions.DefaultKafkaListenerExceptionHandler";
  static final String CONSUMER_AWARE = KAFKA + ".ConsumerAware";
  static final String SEEK_AWARE = KAFKA + ".ConsumerSeekAware";
  static final String SEEK_OPERATIONS = KAFKA + ".seek.KafkaSeekOperations";
  static final String SEND_TO = "io.micronaut.messaging.annotation.SendTo";
  static final String ASYNC = "io.micronaut.scheduling.annotation.Async";
  static final String BLOCKING = "io.micronaut.core.annotation.Blocking";
  static final String REQUIRES = "io.micronaut.context.annotation.Requires";
  static final String RETRYABLE = "io.micronaut.retry.annotation.Retryable";
  static final String TRANSACTIONAL = "io.micronaut.transaction.annotation.Transactional";

  static final Set<String> ACKNOWLEDGEMENTS =
      Set.of("io.micronaut.messaging.Acknowledgement", KAFKA + ".KafkaAcknowledgement");

  private static final Set<String> FUTURES =
      Set.of("java.util.concurrent.CompletableFuture", "java.util.concurrent.CompletionStage");
  private static final List<String> REACTIVE_PACKAGES =
      List.of("reactor.core.", "io.reactivex.", "org.reactivestreams.");

  private static final Set<String> KNOWN =
      Set.of(
          LISTENER,
          CLIENT,
          TOPIC,
          EXCEPTION_HANDLER,
          DEFAULT_EXCEPTION_HANDLER,
          CONSUMER_AWARE,
          SEEK_AWARE,
          SEEK_OPERATIONS,
          SEND_TO,
          ASYNC,
          BLOCKING,
          REQUIRES,
          RETRYABLE,
          TRANSACTIONAL);

  private MicronautTypes() {}

  static boolean isKnown(String qualifiedName) {
    return KNOWN.contains(qualifiedName) || ACKNOWLEDGEMENTS.contains(qualifiedName);
  }

  static boolean isFuture(JavaType type) {
    return FUTURES.contains(type.name());
  }

  static boolean isReactive(JavaType type) {
    return REACTIVE_PACKAGES.stream().anyMatch(type.name()::startsWith);
  }
}

package dev.eoslint.oracle.runner;

import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;

/** Wires an outbox relay, and calls it as Spring's scheduler does. */
final class RelayApplication {
  /** Two rounds empty the outbox, and a fault costs one more. */
  private static final int ROUNDS = 3;

  private final Class<?> type;
  private final AnnotationTransactionAttributeSource annotations =
      new AnnotationTransactionAttributeSource();

  RelayApplication(Class<?> type) {
    this.type = type;
  }

  /** Runs until the process ends. */
  void run(Host host) throws ReflectiveOperationException {
    ProducerFactory<String, String> producers =
        new DefaultKafkaProducerFactory<>(Map.of()) {
          @Override
          protected Producer<String, String> createRawProducer(Map<String, Object> settings) {
            return host.producerWith();
          }
        };
    Life life = host.life();
    Object relay =
        new Beans(host, annotations, () -> SpringClients.template(producers, () -> host))
            .create(type);
    for (int round = 0; round < ROUNDS; round++) {
      try {
        type.getMethod("publish").invoke(relay);
      } catch (InvocationTargetException e) {
        // The scheduler logs an exception and goes on.
        if (e.getCause() instanceof Error) {
          throw e;
        }
      }
      life.finishBackground();
    }
    throw life.drain();
  }
}

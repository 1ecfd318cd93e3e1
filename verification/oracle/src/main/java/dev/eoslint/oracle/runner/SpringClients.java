package dev.eoslint.oracle.runner;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.support.SendResult;
import org.springframework.kafka.support.converter.MessagingMessageConverter;

/** Spring's factories and template, on the stand-in clients. */
final class SpringClients {

  /** Makes a payload from the key and value of a record, in place of a JSON deserializer. */
  static final MessagingMessageConverter CONVERTER =
      new MessagingMessageConverter() {
        @Override
        protected Object extractAndConvertValue(ConsumerRecord<?, ?> record, @Nullable Type type) {
          if (!(type instanceof Class<?> payload && payload.isRecord())) {
            return record.value();
          }
          try {
            return payload.getConstructors()[0].newInstance(
                record.key(), Long.valueOf((String) record.value()));
          } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot create a " + payload, e);
          }
        }
      };

  private SpringClients() {}

  static DefaultKafkaConsumerFactory<String, String> consumers(Supplier<Host> host) {
    return new DefaultKafkaConsumerFactory<>(
        Map.of(
            "group.id", "billing",
            "auto.offset.reset", "earliest",
            "default.api.timeout.ms", "60000")) {
      @Override
      protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
        return host.get().consumer(settings);
      }
    };
  }

  static ProducerFactory<String, String> producers(Supplier<Host> host, boolean transactional) {
    DefaultKafkaProducerFactory<String, String> factory =
        new DefaultKafkaProducerFactory<>(Map.of()) {
          @Override
          protected Producer<String, String> createRawProducer(Map<String, Object> settings) {
            // After a commit that took effect and timed out, the container delivers the record
            // again whatever the listener does. That fault would tell no two programs apart.
            return transactional
                ? host.get().producerWith(Fault.Kind.FAILS)
                : host.get().producerWith();
          }
        };
    if (transactional) {
      factory.setTransactionIdPrefix("billing-");
    }
    return factory;
  }

  /** Returns a template whose sends are delivered when somebody waits for them. */
  static KafkaTemplate<String, String> template(
      ProducerFactory<String, String> producers, Supplier<Host> host) {
    return new KafkaTemplate<>(producers) {
      @Override
      public CompletableFuture<SendResult<String, String>> send(
          String topic, String key, @Nullable String value) {
        return Delivery.of(super.send(topic, key, value), host.get().life());
      }

      @Override
      public CompletableFuture<SendResult<String, String>> send(
          ProducerRecord<String, String> record) {
        return Delivery.of(super.send(record), host.get().life());
      }
    };
  }
}

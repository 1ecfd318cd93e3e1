package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.jspecify.annotations.Nullable;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.AcknowledgingMessageListener;
import org.springframework.kafka.listener.BackOffHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.SendResult;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

/** Wires a listener as Spring Boot does, and runs Spring's container on the caller's thread. */
final class ListenerApplication {

  /** The default of both of Spring's handlers. */
  private static final BackOff RETRIES = new FixedBackOff(0, 9);

  /** Spring sleeps even for a back-off of 0. */
  private static final BackOffHandler NO_SLEEP = Proxies.of(BackOffHandler.class, (m, a) -> null);

  private static final Pattern ACK_MODE = Pattern.compile("ack-mode: (\\w+)");

  private final Class<?> type;
  private final Method method;
  private final boolean transactional;
  private final ContainerProperties.AckMode ackMode;
  private final AnnotationTransactionAttributeSource annotations =
      new AnnotationTransactionAttributeSource();

  ListenerApplication(Class<?> type, String settings) {
    this.type = type;
    this.method =
        Arrays.stream(type.getMethods())
            .filter(candidate -> candidate.isAnnotationPresent(KafkaListener.class))
            .findAny()
            .orElseThrow();
    this.transactional = settings.contains("transaction-id-prefix");
    Matcher mode = ACK_MODE.matcher(settings);
    this.ackMode =
        ContainerProperties.AckMode.valueOf(
            mode.find() ? mode.group(1).toUpperCase(Locale.ROOT) : "BATCH");
  }

  /** Runs until the process ends. */
  @SuppressWarnings("FutureReturnValueIgnored") // The container gets the future of its loop.
  void run(Host host) throws ReflectiveOperationException {
    ProducerFactory<String, String> producers = producers(host);
    Object bean = new Beans(host, annotations, () -> template(producers, host.life())).create(type);
    ContainerProperties properties = new ContainerProperties(Event.TOPIC);
    properties.setGroupId("billing");
    properties.setAckMode(ackMode);
    properties.setMessageListener(
        (AcknowledgingMessageListener<String, String>) (record, ack) -> deliver(bean, record, ack));
    if (transactional) {
      properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
    }
    List<Runnable> loops = new ArrayList<>();
    properties.setListenerTaskExecutor(
        Proxies.<AsyncTaskExecutor>of(
            AsyncTaskExecutor.class,
            (m, arguments) -> {
              loops.add((Runnable) arguments[0]);
              return new CompletableFuture<Void>();
            }));
    properties.setConsumerStartTimeout(Duration.ZERO);
    properties.setMicrometerEnabled(false);
    // The scheduler only watches for a stalled consumer.
    ScheduledFuture<?> never = Proxies.of(ScheduledFuture.class, (m, a) -> true);
    properties.setScheduler(Proxies.<TaskScheduler>of(TaskScheduler.class, (m, a) -> never));
    KafkaMessageListenerContainer<String, String> container =
        new KafkaMessageListenerContainer<>(consumers(host), properties);
    if (transactional) {
      container.setAfterRollbackProcessor(
          new DefaultAfterRollbackProcessor<>(null, RETRIES, NO_SLEEP, null, false));
    } else {
      container.setCommonErrorHandler(new DefaultErrorHandler(null, RETRIES, NO_SLEEP));
    }
    container.start();
    loops.get(0).run();
  }

  private void deliver(
      Object bean, ConsumerRecord<String, String> record, @Nullable Acknowledgment ack) {
    try {
      Class<?> parameter = method.getParameterTypes()[0];
      Object input =
          parameter == ConsumerRecord.class
              ? record
              : parameter.getConstructors()[0].newInstance(
                  record.key(), Long.valueOf(record.value()));
      Proxies.call(
          bean,
          method,
          method.getParameterCount() == 1 ? new Object[] {input} : new Object[] {input, ack});
    } catch (Error e) {
      throw e;
    } catch (Throwable e) {
      throw new ListenerExecutionFailedException("The listener failed.", e);
    }
  }

  private static DefaultKafkaConsumerFactory<String, String> consumers(Host host) {
    return new DefaultKafkaConsumerFactory<>(
        Map.of("auto.offset.reset", "earliest", "default.api.timeout.ms", "60000")) {
      @Override
      protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
        return host.consumer(settings);
      }
    };
  }

  private ProducerFactory<String, String> producers(Host host) {
    DefaultKafkaProducerFactory<String, String> factory =
        new DefaultKafkaProducerFactory<>(Map.of()) {
          @Override
          protected Producer<String, String> createRawProducer(Map<String, Object> settings) {
            // After a commit that took effect and timed out, the container delivers the record
            // again whatever the listener does. That fault would tell no two programs apart.
            return transactional ? host.producerWith(Fault.Kind.FAILS) : host.producerWith();
          }
        };
    if (transactional) {
      factory.setTransactionIdPrefix("billing-");
    }
    return factory;
  }

  static KafkaTemplate<String, String> template(
      ProducerFactory<String, String> producers, Life life) {
    return new KafkaTemplate<>(producers) {
      @Override
      @SuppressWarnings("FutureReturnValueIgnored") // The returned future takes over the result.
      public CompletableFuture<SendResult<String, String>> send(
          String topic, String key, @Nullable String value) {
        Delivery<SendResult<String, String>> delivery = new Delivery<>(life);
        super.send(topic, key, value)
            .whenComplete(
                (result, failure) -> {
                  if (failure == null) {
                    delivery.complete(result);
                  } else {
                    delivery.completeExceptionally(failure);
                  }
                });
        return delivery;
      }
    };
  }
}

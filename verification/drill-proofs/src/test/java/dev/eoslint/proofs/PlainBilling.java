package dev.eoslint.proofs;

import dev.eoslint.drills.FencingInterceptor;
import dev.eoslint.proofs.Billing.Mistake;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** {@link Billing} as a poll loop, which ends at the first failure that it does not swallow. */
final class PlainBilling implements AutoCloseable {
  private final Billing billing;
  private final CompletableFuture<Void> loop;
  private volatile boolean running = true;

  PlainBilling(Billing billing, String transactionalId) {
    this.billing = billing;
    loop = CompletableFuture.runAsync(() -> run(transactionalId), task -> new Thread(task).start());
  }

  private void run(String transactionalId) {
    try (var consumer = consumer();
        var producer = producer(transactionalId);
        var payments = new PaymentClient(billing)) {
      if (billing.transactional()) {
        producer.initTransactions();
      }
      consumer.subscribe(List.of("orders"));
      while (running) {
        for (ConsumerRecord<String, String> order : consumer.poll(Duration.ofMillis(50))) {
          var next =
              Map.of(
                  new TopicPartition(order.topic(), order.partition()),
                  new OffsetAndMetadata(order.offset() + 1));
          if (billing.transactional()) {
            producer.beginTransaction();
            bill(order, producer, payments);
            producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
            producer.commitTransaction();
          } else {
            bill(order, producer, payments);
            if (!autoCommits()) {
              consumer.commitSync(next);
            }
          }
        }
      }
    } catch (KafkaException
        | UncheckedIOException
        | ExecutionException
        | InterruptedException fatal) {
      System.out.println("Billing stops: " + fatal);
    }
  }

  private void bill(
      ConsumerRecord<String, String> order,
      Producer<String, String> producer,
      PaymentClient payments)
      throws ExecutionException, InterruptedException {
    if (order.value().equals("ping")) {
      return;
    }
    producer.send(new ProducerRecord<>("invoices", order.key(), order.value())).get();
    try {
      payments.charge(order.value());
    } catch (UncheckedIOException outage) {
      if (billing.mistake() != Mistake.SKIPS_FAILURES) {
        throw outage;
      }
    }
  }

  private boolean autoCommits() {
    return billing.mistake() == Mistake.AUTO_COMMITS
        || billing.mistake() == Mistake.QUEUES_IN_MEMORY;
  }

  private KafkaConsumer<String, String> consumer() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", billing.broker());
    config.put("group.id", "billing");
    config.put("isolation.level", billing.isolationLevel());
    config.put("enable.auto.commit", autoCommits());
    config.put("heartbeat.interval.ms", 100);
    config.put("fetch.max.wait.ms", 50);
    return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
  }

  private KafkaProducer<String, String> producer(String transactionalId) {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", billing.broker());
    config.put("interceptor.classes", FencingInterceptor.class.getName());
    if (billing.transactional()) {
      config.put("transactional.id", transactionalId);
    }
    return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  @Override
  public void close() {
    running = false;
    loop.join();
  }
}

package com.acme;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.kafka.sender.SenderRecord;
import reactor.kafka.sender.TransactionManager;
import reactor.util.retry.Retry;

class Pricing {

  public static void main(String[] arguments) {
    Map<String, Object> consumer = new HashMap<>();
    consumer.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getenv("KAFKA_SERVERS"));
    consumer.put(ConsumerConfig.GROUP_ID_CONFIG, "pricing");
    consumer.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    Map<String, Object> producer = new HashMap<>();
    producer.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getenv("KAFKA_SERVERS"));
    producer.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "pricing-" + System.getenv("HOSTNAME"));

    ReceiverOptions<String, String> options =
        // expect: auto-commit-in-transactional-loop (error)
        ReceiverOptions.<String, String>create(consumer)
            .consumerProperty(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, true)
            .subscription(List.of("orders"));
    KafkaReceiver<String, String> receiver = KafkaReceiver.create(options);
    KafkaSender<String, String> sender =
        KafkaSender.create(SenderOptions.<String, String>create(producer));
    TransactionManager transactions = sender.transactionManager();
    receiver
        .receiveExactlyOnce(transactions)
        .concatMap(
            poll ->
                sender
                    .send(poll.map(order -> priced(order, order.key())))
                    .concatWith(transactions.commit())
                    .onErrorResume(error -> transactions.abort().then(Mono.error(error))))
        .retryWhen(Retry.backoff(10, Duration.ofSeconds(1)))
        .blockLast();
  }

  private static <T> SenderRecord<String, String, T> priced(
      ConsumerRecord<String, String> order, T correlation) {
    return SenderRecord.create(
        new ProducerRecord<>("priced-orders", order.key(), order.value()), correlation);
  }
}

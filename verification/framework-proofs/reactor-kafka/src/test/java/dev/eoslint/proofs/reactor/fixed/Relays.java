package dev.eoslint.proofs.reactor.fixed;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.kafka.sender.SenderRecord;
import reactor.kafka.sender.TransactionManager;
import reactor.util.retry.Retry;

/** The three relays with their fixes. */
public final class Relays {

  /**
   * So many that a proof never requests more. A later request can make {@code receiveExactlyOnce()}
   * use the consumer on the requesting thread, which ends the chain with a {@code
   * ConcurrentModificationException}.
   */
  private static final int PREFETCHED_POLLS = 32;

  private final String servers;
  private final Function<String, Mono<String>> service;

  public Relays(String servers, Function<String, Mono<String>> service) {
    this.servers = servers;
    this.service = service;
  }

  /** Copies records concurrently. */
  public Disposable concurrent() {
    KafkaSender<String, String> sender = KafkaSender.create(senderOptions());
    return KafkaReceiver.create(
            receiverOptions("fixed-concurrent")
                .maxDeferredCommits(100)
                .subscription(List.of("fixed-concurrent-in")))
        .receive()
        .flatMap(record ->
            sender
                .send(output("fixed-concurrent-out", record))
                .doOnComplete(() -> record.receiverOffset().acknowledge()))
        .subscribe();
  }

  /** Copies records in their order. */
  public Disposable ordered() {
    KafkaSender<String, String> sender = KafkaSender.create(senderOptions());
    return KafkaReceiver.create(
            receiverOptions("fixed-ordered").subscription(List.of("fixed-ordered-in")))
        .receive()
        .concatMap(record ->
            sender
                .send(output("fixed-ordered-out", record))
                .doOnComplete(() -> record.receiverOffset().acknowledge()))
        .subscribe();
  }

  /** Copies each record in a transaction. */
  public Disposable transactional() {
    KafkaSender<String, String> sender =
        KafkaSender.create(
            senderOptions()
                .producerProperty(
                    ProducerConfig.TRANSACTIONAL_ID_CONFIG, "relay-" + System.getenv("HOSTNAME")));
    TransactionManager transactions = sender.transactionManager();
    ReceiverOptions<String, String> options =
        receiverOptions("fixed-transactional")
            .consumerProperty(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1)
            .consumerProperty(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed")
            .subscription(List.of("fixed-transactional-in"));
    return KafkaReceiver.create(options)
        .receiveExactlyOnce(transactions, PREFETCHED_POLLS)
        .concatMap(poll ->
            sender
                .send(poll.concatMap(record -> output("fixed-transactional-out", record)))
                .concatWith(transactions.commit())
                .onErrorResume(error -> transactions.abort().then(Mono.error(error))))
        .retryWhen(Retry.fixedDelay(10, Duration.ofMillis(100)))
        .subscribe();
  }

  private Mono<SenderRecord<String, String, String>> output(
      String topic, ConsumerRecord<String, String> input) {
    return service
        .apply(input.value())
        .map(value -> SenderRecord.create(new ProducerRecord<>(topic, input.key(), value), value));
  }

  private ReceiverOptions<String, String> receiverOptions(String group) {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    return ReceiverOptions.<String, String>create(settings)
        .commitBatchSize(1)
        .maxDelayRebalance(Duration.ZERO);
  }

  private SenderOptions<String, String> senderOptions() {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    return SenderOptions.create(settings);
  }
}

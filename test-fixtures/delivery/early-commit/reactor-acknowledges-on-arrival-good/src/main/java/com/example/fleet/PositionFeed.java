package com.example.fleet;

import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.stereotype.Component;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.receiver.ReceiverRecord;
import reactor.util.retry.Retry;

@Component
class PositionFeed {
  private final DatabaseClient db;
  private Disposable subscription;

  PositionFeed(DatabaseClient db) {
    this.db = db;
  }

  @EventListener(ApplicationReadyEvent.class)
  void start() {
    Map<String, Object> config = new HashMap<>();
    config.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    config.put(ConsumerConfig.GROUP_ID_CONFIG, "fleet-positions");
    config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    config.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    config.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    ReceiverOptions<String, String> options = ReceiverOptions.<String, String>create(config)
        .commitInterval(Duration.ofSeconds(1))
        .subscription(List.of("truck-positions"));

    subscription = KafkaReceiver.create(options)
        .receive()
        .concatMap(position -> store(position).doOnSuccess(done -> position.receiverOffset().acknowledge()))
        .retryWhen(Retry.backoff(Long.MAX_VALUE, Duration.ofSeconds(1)).maxBackoff(Duration.ofSeconds(30)))
        .subscribe();
  }

  private Mono<Void> store(ReceiverRecord<String, String> position) {
    return db.sql("INSERT INTO trucks (plate, geohash) VALUES (:plate, :geohash) ON CONFLICT (plate) DO UPDATE SET geohash = EXCLUDED.geohash")
        .bind("plate", position.key())
        .bind("geohash", position.value())
        .then();
  }

  @PreDestroy
  void stop() {
    if (subscription != null) {
      subscription.dispose();
    }
  }
}

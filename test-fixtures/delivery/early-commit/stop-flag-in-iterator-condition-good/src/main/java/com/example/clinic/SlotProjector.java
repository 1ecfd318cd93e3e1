package com.example.clinic;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.springframework.jdbc.core.JdbcTemplate;

public class SlotProjector implements Runnable {
  private static final String UPSERT = "INSERT INTO slots (id, state) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET state = EXCLUDED.state";

  private final AtomicBoolean stopping = new AtomicBoolean();
  private final JdbcTemplate jdbc;

  public SlotProjector(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @Override
  public void run() {
    try (KafkaConsumer<String, String> consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("appointment-slots"));
      while (!stopping.get()) {
        Iterator<ConsumerRecord<String, String>> slots = consumer.poll(Duration.ofMillis(300)).iterator();
        Map<TopicPartition, OffsetAndMetadata> stored = new HashMap<>();
        while (slots.hasNext() && !stopping.get()) {
          ConsumerRecord<String, String> slot = slots.next();
          jdbc.update(UPSERT, slot.key(), slot.value());
          stored.put(new TopicPartition(slot.topic(), slot.partition()), new OffsetAndMetadata(slot.offset() + 1));
        }
        consumer.commitSync(stored);
      }
    }
  }

  public void stop() {
    stopping.set(true);
  }
}

package com.acme.thumbnailfeeder;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class ThumbnailFeeder {
  private static final Logger log = LoggerFactory.getLogger(ThumbnailFeeder.class);
  private final Consumer<String, String> consumer = Kafka.newConsumer();
  private final ThumbnailApi thumbnails = new ThumbnailApi();
  private final ExecutorService pool = Executors.newFixedThreadPool(8);
  private final Map<TopicPartition, Long> finished = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    new ThumbnailFeeder().run();
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("images"));
      while (true) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
          pool.execute(() -> work(record));
        }
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        finished.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset + 1)));
        offsets.keySet().retainAll(consumer.assignment());
        consumer.commitSync(offsets);
      }
    } finally {
      pool.shutdownNow();
      consumer.close();
    }
  }

  private void work(ConsumerRecord<String, String> record) {
    while (true) {
      try {
        thumbnails.store(record.key(), record.value());
        finished.merge(new TopicPartition(record.topic(), record.partition()), record.offset(), Math::max);
        return;
      } catch (IOException e) {
        log.warn("Trying {} again", record.key(), e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }
}

package com.example.genomics;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;

public class SampleRegistrar {
  private static final Logger log = LoggerFactory.getLogger(SampleRegistrar.class);
  private final ExecutorService pool = Executors.newFixedThreadPool(4);
  private final JdbcTemplate jdbc;

  public SampleRegistrar(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  public void register() throws InterruptedException {
    try (Consumer<String, String> consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("sequenced-samples"));
      while (true) {
        ConsumerRecords<String, String> samples = consumer.poll(Duration.ofSeconds(1));
        CountDownLatch remaining = new CountDownLatch(samples.count());
        AtomicReference<RuntimeException> failure = new AtomicReference<>();
        for (ConsumerRecord<String, String> sample : samples) {
          pool.execute(() -> {
            try {
              jdbc.update("INSERT INTO samples (barcode, report) VALUES (?, ?) ON CONFLICT (barcode) DO NOTHING", sample.key(), sample.value());
            } catch (RuntimeException e) {
              failure.compareAndSet(null, e);
            } finally {
              remaining.countDown();
            }
          });
        }
        if (!remaining.await(30, TimeUnit.SECONDS)) {
          log.warn("{} samples are still being registered", remaining.getCount());
        }
        if (failure.get() != null) {
          throw failure.get();
        }
        consumer.commitSync();
      }
    } finally {
      pool.shutdownNow();
    }
  }
}

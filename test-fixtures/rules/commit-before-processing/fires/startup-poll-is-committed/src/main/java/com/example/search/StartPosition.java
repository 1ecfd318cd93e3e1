package com.example.search;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

final class StartPosition {
  static void prepare(Properties settings, boolean replay) {
    try (KafkaConsumer<String, String> probe = new KafkaConsumer<>(settings)) {
      probe.subscribe(List.of("articles"));
      while (probe.assignment().isEmpty()) {
        probe.poll(Duration.ofSeconds(5));
      }
      if (replay) {
        probe.seekToBeginning(probe.assignment());
      }
      for (TopicPartition partition : probe.assignment()) {
        System.out.println(partition + " starts at " + probe.position(partition));
      }
      probe.commitSync(); // expect: commit-before-processing
    }
  }
}

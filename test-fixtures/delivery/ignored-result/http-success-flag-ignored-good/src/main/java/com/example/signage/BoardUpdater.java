package com.example.signage;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

public class BoardUpdater {
  private final Boards boards = new Boards();

  public void run() throws IOException, InterruptedException {
    try (KafkaConsumer<String, String> consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("board-texts"));
      while (true) {
        ConsumerRecords<String, String> texts = consumer.poll(Duration.ofMillis(500));
        for (TopicPartition partition : texts.partitions()) {
          for (ConsumerRecord<String, String> text : texts.records(partition)) {
            if (!boards.show(text.key(), text.value())) {
              throw new IOException("Board " + text.key() + " was not updated");
            }
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(text.offset() + 1)));
          }
        }
      }
    }
  }
}

package example;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class Worker {
  private static final Logger log = LoggerFactory.getLogger(Worker.class);
  private final KafkaConsumer<String, String> consumer;
  private final List<ConsumerRecord<String, String>> buffer;
  private final DataSource dataSource;
  private final KafkaProducer<String, String> producer;

  public Worker(DataSource dataSource) {
    this.consumer = new KafkaConsumer<>(consumerSettings());
    this.buffer = new ArrayList<>();
    this.dataSource = dataSource;
    this.producer = new KafkaProducer<>(producerSettings());
  }

  public void run() throws Exception {
    try {
      consumer.subscribe(List.of("payments"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        try {
          for (ConsumerRecord<String, String> record : records) {
            buffer.add(record);
          }
          if (buffer.size() >= 100 || records.isEmpty()) {
            List<Future<RecordMetadata>> sends = new ArrayList<>();
            for (ConsumerRecord<String, String> record : buffer) {
              for (int attempt = 1; ; attempt++) {
                try {
                  try {
                    try (Connection db = dataSource.getConnection();
                    PreparedStatement statement = db.prepareStatement("INSERT INTO orders (id, amount) VALUES (?, ?) ON CONFLICT DO NOTHING")) {
                      statement.setString(1, record.key());
                      statement.setLong(2, Long.parseLong(record.value()));
                      statement.executeUpdate();
                    }
                  } finally {
                    log.debug("Done");
                  }
                  break;
                } catch (Exception failure) {
                  if (attempt == 3) {
                    throw failure;
                  }
                  log.warn("Trying again", failure);
                }
              }
              for (int attempt2 = 1; ; attempt2++) {
                try {
                  if (Long.parseLong(record.value()) >= 0) {
                    sends.add(producer.send(new ProducerRecord<>("invoices", record.key(), record.value())));
                  } else {
                    try (Connection db2 = dataSource.getConnection();
                    PreparedStatement statement2 = db2.prepareStatement("INSERT INTO orders2 (id, amount) VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET amount = EXCLUDED.amount")) {
                      statement2.setString(1, record.key());
                      statement2.setLong(2, Long.parseLong(record.value()));
                      statement2.executeUpdate();
                    }
                  }
                  break;
                } catch (Exception failure2) {
                  if (attempt2 == 3) {
                    throw failure2;
                  }
                  log.warn("Trying again", failure2);
                }
              }
            }
            if (!sends.isEmpty()) {
              sends.get(sends.size() - 1).get();
            }
            consumer.commitSync();
            buffer.clear();
          }
        } catch (Exception e) {
          log.warn("Poll failed", e);
          buffer.clear();
          rewind();
        }
      }
    } finally {
      producer.close();
      consumer.close();
    }
  }

  private void rewind() {
    Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(consumer.assignment());
    for (TopicPartition partition : consumer.assignment()) {
      OffsetAndMetadata offset = committed.get(partition);
      if (offset == null) {
        consumer.seekToBeginning(List.of(partition));
      } else {
        consumer.seek(partition, offset.offset());
      }
    }
  }

  private static Properties producerSettings() {
    Properties props = new Properties();
    props.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    props.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    props.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, StringSerializer.class);
    return props;
  }

  private static Properties consumerSettings() {
    Properties props = new Properties();
    props.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    props.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
    props.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
    props.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    props.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    props.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    props.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    return props;
  }
}

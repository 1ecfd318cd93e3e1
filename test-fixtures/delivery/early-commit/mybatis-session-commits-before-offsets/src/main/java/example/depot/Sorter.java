package example.depot;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public class Sorter {
  private final SqlSessionFactory sessions;

  public Sorter(SqlSessionFactory sessions) {
    this.sessions = sessions;
  }

  public void sort() {
    Properties reading = new Properties();
    reading.put("bootstrap.servers", "kafka:9092");
    reading.put("group.id", "sorter");
    reading.put("auto.offset.reset", "earliest");
    reading.put("enable.auto.commit", "false");
    reading.put("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    reading.put("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer");
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(reading);
    consumer.subscribe(List.of("parcels"));
    while (true) {
      try (SqlSession session = sessions.openSession(false)) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          session.getMapper(ParcelMapper.class).store(record.value());
        }
        session.commit();
        consumer.commitSync();
      }
    }
  }
}

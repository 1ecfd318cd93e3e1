package ferry;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.springframework.jdbc.core.JdbcTemplate;

class Gate {
  void run(Properties outside, JdbcTemplate jdbc, ExecutorService pool) throws IOException {
    Properties settings = new Properties();
    settings.put("group.id", "gate");
    settings.putAll(outside);
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings);
    consumer.subscribe(List.of("tickets"));
    while (true) {
      for (ConsumerRecord<String, String> ticket : consumer.poll(Duration.ofSeconds(1))) {
        pool.submit(() -> jdbc.update("INSERT INTO tickets (id) VALUES (?) ON CONFLICT (id) DO NOTHING", ticket.key()));
      }
    }
  }
}

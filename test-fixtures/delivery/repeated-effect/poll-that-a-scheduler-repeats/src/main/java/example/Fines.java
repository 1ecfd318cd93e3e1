package example;

import java.time.Duration;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.client.RestTemplate;

public class Fines {
  private final RestTemplate court = new RestTemplate();
  private final KafkaConsumer<String, String> consumer;

  public Fines(KafkaConsumer<String, String> consumer) {
    this.consumer = consumer;
  }

  @Scheduled(fixedDelay = 1000)
  public void forward() {
    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
      court.postForEntity("https://court.example/fines", record.value(), Void.class);
    }
    consumer.commitSync();
  }
}

package example;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

@Component
public class Courier {
  private final Letters letters;
  private final KafkaTemplate<String, String> kafka;

  public Courier(Letters letters, KafkaTemplate<String, String> kafka) {
    this.letters = letters;
    this.kafka = kafka;
  }

  @Scheduled(fixedDelay = 1000)
  public void deliver() {
    List<Letter> due = letters.findAll();
    for (Letter letter : due) {
      ProducerRecord<String, String> record = new ProducerRecord<>(letter.getTopic(), letter.getBody());
      kafka.executeInTransaction(inner -> inner.send(record));
      letters.delete(letter);
    }
  }
}

package example;

import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Fines {
  private final Map<String, KafkaProducer<String, String>> producers = new ConcurrentHashMap<>();

  public void connect(String city, Properties settings) {
    settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, city + System.getenv("POD_NAME"));
    producers.put(city, new KafkaProducer<>(settings));
  }

  public void publish(String city, String fine) {
    KafkaProducer<String, String> producer = producers.get(city);
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("fines", fine));
    producer.commitTransaction();
  }
}

package shop;

import jakarta.annotation.PostConstruct;
import java.util.Map;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;

public abstract class Base {
  protected String prefix() {
    return null;
  }

  private KafkaTemplate<String, String> kafka;

  @PostConstruct
  void open() {
    var f =
        new DefaultKafkaProducerFactory<String, String>(
            Map.of("bootstrap.servers", "kafka:9092"),
            new StringSerializer(),
            new StringSerializer());
    if (prefix() != null) f.setTransactionIdPrefix(prefix());
    kafka = new KafkaTemplate<>(f);
  }

  public void publish(String o) {
    kafka.executeInTransaction(t -> t.send("o", o));
  }
}

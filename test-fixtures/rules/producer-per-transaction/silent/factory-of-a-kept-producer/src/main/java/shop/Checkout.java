package shop;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Checkout {
  Producer<String, String> producer;

  @PostMapping("/orders")
  public synchronized void accept(String order) {
    if (producer == null) {
      Map<String, Object> config = new HashMap<>();
      config.put("bootstrap.servers", "kafka:9092");
      config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "shop-" + System.getenv("HOSTNAME") + "-");
      DefaultKafkaProducerFactory<String, String> factory =
          new DefaultKafkaProducerFactory<>(config);
      KafkaTemplate<String, String> template = new KafkaTemplate<>(factory);
      producer = factory.createProducer();
    }
    producer.beginTransaction();
    try {
      producer.send(new ProducerRecord<>("receipts", order));
      producer.commitTransaction();
    } catch (ProducerFencedException | OutOfOrderSequenceException | AuthorizationException fatal) {
      System.exit(1);
    } catch (KafkaException e) {
      producer.abortTransaction();
      throw e;
    }
  }
}

package at.kuckuck.gongs;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

@Path("/gongs")
@Singleton
public class GongResource {

  private KafkaProducer<String, String> producer;

  @PostConstruct
  void open() {
    producer = new KafkaProducer<>(config(), new StringSerializer(), new StringSerializer());
    producer.initTransactions();
  }

  @POST
  public void wind(String gong) {
    producer.beginTransaction(); // expect: transaction-not-completed
    producer.send(new ProducerRecord<>("gongs", gong, "WOUND"));
    producer.commitTransaction();
  }

  private static Map<String, Object> config() {
    Map<String, Object> config = new HashMap<>();
    config.put("bootstrap.servers", System.getenv("KAFKA_SERVERS"));
    config.put("transactional.id", "gongs-" + System.getenv("POD_NAME"));
    return config;
  }
}

package ferry;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

@Singleton
class Desk {
  @Inject QueueSettings.Writer writer;

  public void book(String seat) throws Exception {
    Properties settings = new Properties();
    settings.putAll(writer.getProperties());
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings)) {
      producer.send(new ProducerRecord<>("seats", seat)).get();
    }
  }
}

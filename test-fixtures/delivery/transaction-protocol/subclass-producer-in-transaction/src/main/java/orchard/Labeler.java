package orchard;

import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

public class Labeler extends KafkaProducer<String, String> {
  public Labeler(Properties settings) {
    super(settings);
  }

  Future<RecordMetadata> label(String crate) {
    return send(new ProducerRecord<>("labels", crate));
  }

  @Override
  public void close() {
    System.out.println("closing");
    super.close();
  }
}

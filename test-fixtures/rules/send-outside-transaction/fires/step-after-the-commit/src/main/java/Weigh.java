import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;

class Weigh extends Stage {

  Weigh(Map<String, Object> config) {
    super(config);
  }

  @Override
  void publish() {
    producer.send(new ProducerRecord<>("parcels", "Weigh")); // expect: send-outside-transaction (error), unchecked-send (info)
  }
}

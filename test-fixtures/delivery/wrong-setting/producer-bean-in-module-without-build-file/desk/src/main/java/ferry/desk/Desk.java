package ferry.desk;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.stereotype.Component;

@Component
class Desk {
  private final KafkaProducer<String, String> producer;

  Desk(KafkaProducer<String, String> producer) {
    this.producer = producer;
  }

  public void book(String seat) throws Exception {
    producer.send(new ProducerRecord<>("seats", seat)).get();
  }
}

package ferry;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

@Component
class Kiosk {
  private final KafkaProducer<String, String> producer;

  Kiosk(@Qualifier("quick") KafkaProducer<String, String> producer) {
    this.producer = producer;
  }

  public void book(String seat) throws Exception {
    producer.send(new ProducerRecord<>("seats", seat)).get();
  }
}

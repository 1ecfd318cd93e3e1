package shop;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Receipts {
  private final KafkaProducer<String, String> producer;

  Receipts(KafkaProducer<String, String> producer) {
    this.producer = producer;
  }

  public void put(String order) {
    producer.send(new ProducerRecord<>("receipts", order)); // expect: transactional-id-without-transactions (error)
  }
}

package shop;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Service;

@Service
public class Receipts {
  @Autowired private Producer<String, String> producer;

  public void put(String order) {
    producer.send(new ProducerRecord<>("receipts", order)); // expect: transactional-id-without-transactions (error)
  }
}

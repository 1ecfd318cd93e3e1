package shop;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.springframework.stereotype.Service;

@Service
public class Receipts {
  private final KafkaProducer<String, String> producer;

  Receipts(KafkaProducer<String, String> producer) {
    this.producer = producer;
  }

  public synchronized void put(String order) {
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

package example;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

public class Dues {
  private final Producer<String, String> producer;

  public Dues(Producer<String, String> producer) {
    this.producer = producer;
  }

  public void charge(String ferry) {
    try {
      producer.beginTransaction(); // expect: transaction-not-completed (unproven)
      producer.send(new ProducerRecord<>("dues", ferry));
      producer.commitTransaction();
    } catch (KafkaException failure) { // expect: unchecked-send (info)
      failure.printStackTrace();
    }
  }

  public void startSettlement() {
    producer.beginTransaction();
  }

  public void finishSettlement() {
    producer.commitTransaction();
  }
}

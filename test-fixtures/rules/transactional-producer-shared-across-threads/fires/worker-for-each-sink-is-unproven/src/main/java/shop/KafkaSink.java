package shop;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.StringSerializer;

public class KafkaSink implements Sink {
  private Producer<String, String> producer;

  KafkaSink() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("transactional.id", "shop-" + System.getenv("HOSTNAME"));
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()); // expect: open-transaction-abandoned (info)
    producer.initTransactions();
  }

  public void open() {}

  public void put(String order) {
    producer.beginTransaction(); // expect: transactional-producer-shared-across-threads (unproven)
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

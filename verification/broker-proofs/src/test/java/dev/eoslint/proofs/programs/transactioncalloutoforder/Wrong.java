package dev.eoslint.proofs.programs.transactioncalloutoforder;

import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Aborts in any case, after a commit too. */
public final class Wrong implements AutoCloseable {

  private final Producer<String, String> producer;

  public Wrong(String brokers, String instance) {
    Properties config = new Properties();
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, brokers);
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "orders-" + instance);
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
  }

  public void publish(String topic, List<String> orders) {
    producer.beginTransaction();
    try {
      orders.forEach(order -> producer.send(new ProducerRecord<>(topic, order, order)));
      producer.commitTransaction();
    } finally {
      producer.abortTransaction();
    }
  }

  @Override
  public void close() {
    producer.close();
  }
}

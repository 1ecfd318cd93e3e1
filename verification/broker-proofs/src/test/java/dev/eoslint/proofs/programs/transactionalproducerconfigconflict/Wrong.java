package dev.eoslint.proofs.programs.transactionalproducerconfigconflict;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Has a transactional id, and is content with the answer of the leader. */
public final class Wrong {

  private Wrong() {}

  public static void write(String brokers, String instance, String topic, String invoice) {
    Properties config = new Properties();
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, brokers);
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "invoices-" + instance);
    config.put(ProducerConfig.ACKS_CONFIG, "1");
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(topic, invoice, invoice));
      producer.send(new ProducerRecord<>(topic, invoice, "copy of " + invoice));
      producer.commitTransaction();
    }
  }
}

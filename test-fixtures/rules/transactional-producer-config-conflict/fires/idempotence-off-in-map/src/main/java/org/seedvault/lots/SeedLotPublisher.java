package org.seedvault.lots;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

public final class SeedLotPublisher implements AutoCloseable {

  private final Producer<String, String> producer;

  public SeedLotPublisher(String servers) {
    Map<String, Object> config = new HashMap<>();
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "seed-lots-" + System.getenv("POD_NAME"));
    config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, false); // expect: transactional-producer-config-conflict (error)
    config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4");
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
  }

  public void register(String lot, String state) {
    producer.beginTransaction();
    try {
      producer.send(new ProducerRecord<>("seed-lots", lot, state));
      producer.send(new ProducerRecord<>("seed-lots-audit", lot, state));
      producer.commitTransaction();
    } catch (KafkaException failure) {
      producer.close();
      throw failure;
    }
  }

  @Override
  public void close() {
    producer.close();
  }
}

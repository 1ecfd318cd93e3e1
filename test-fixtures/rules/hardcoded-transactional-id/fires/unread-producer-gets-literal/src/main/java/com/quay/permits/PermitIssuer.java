package com.quay.permits;

import com.quay.platform.Kafka;
import java.util.Properties;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class PermitIssuer {
  public void issue(String permit) {
    Properties settings = new Properties();
    settings.put("transactional.id", "permits"); // expect: hardcoded-transactional-id
    try (Producer<String, String> producer = Kafka.producer(settings)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("permits", permit));
      producer.commitTransaction();
    }
  }
}

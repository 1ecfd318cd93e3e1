package com.acme;

import com.vendor.Batches;
import com.vendor.Hooks;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Orders {
  static class Opener implements Hooks {
    final Producer<String, String> p;

    Opener(Producer<String, String> p) {
      this.p = p;
    }

    public void before(int n) {
      p.beginTransaction();
    }
  }

  public static void main(String[] args) throws Exception {
    String order = args[0];
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    props.put("transactional.id", "orders-" + System.getenv("HOSTNAME"));
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(props)) {
      producer.initTransactions();
      Batches.next(new Opener(producer));
      producer.send(new ProducerRecord<>("orders", order));
      producer.commitTransaction();
    }
  }
}

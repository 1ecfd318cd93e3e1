package com.acme.quarry;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public final class Weighing {

  public static void write(KafkaProducer<String, String> producer, int load) {
    producer.beginTransaction();
    try {
      producer.send(new ProducerRecord<>("weights", "weight " + weigh1(load)));
      producer.commitTransaction();
    } catch (RuntimeException failure) {
      producer.close();
      throw failure;
    }
  }

  private static int weigh1(int load) {
    return weigh2(load) + weigh2(load) + weigh2(load) + weigh2(load);
  }

  private static int weigh2(int load) {
    return weigh3(load) + weigh3(load) + weigh3(load) + weigh3(load);
  }

  private static int weigh3(int load) {
    return weigh4(load) + weigh4(load) + weigh4(load) + weigh4(load);
  }

  private static int weigh4(int load) {
    return weigh5(load) + weigh5(load) + weigh5(load) + weigh5(load);
  }

  private static int weigh5(int load) {
    return weigh6(load) + weigh6(load) + weigh6(load) + weigh6(load);
  }

  private static int weigh6(int load) {
    return weigh7(load) + weigh7(load) + weigh7(load) + weigh7(load);
  }

  private static int weigh7(int load) {
    return weigh8(load) + weigh8(load) + weigh8(load) + weigh8(load);
  }

  private static int weigh8(int load) {
    return load % 7;
  }
}

package dev.eoslint.proofs.programs.producernotclosed;

import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;

/** Closes the producer before it ends, and fails if a send has. */
public final class Repaired {

  private Repaired() {}

  public static void main(String[] args) throws ExecutionException, InterruptedException {
    Properties config = new Properties();
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, args[0]);
    config.put(ProducerConfig.LINGER_MS_CONFIG, "5000");
    List<Future<RecordMetadata>> sent = new ArrayList<>();
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (String tariff : List.of("t1", "t2", "t3")) {
        sent.add(producer.send(new ProducerRecord<>(args[1], tariff), Repaired::report));
      }
    }
    for (Future<RecordMetadata> result : sent) {
      result.get();
    }
  }

  private static void report(RecordMetadata metadata, Exception exception) {
    if (exception != null) {
      System.err.println("Not imported: " + exception);
    }
  }
}

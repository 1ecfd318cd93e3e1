package dev.eoslint.lsp;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A transactional loop whose consumer is configured in a properties file, with auto-commit on. */
record SampleProject(Path root) {

  static final String AUTO_COMMIT = "auto-commit-in-transactional-loop";
  static final String CONSTANT_ID = "hardcoded-transactional-id";

  static final String INSTANCE_ID = "\"relay-\" + System.getenv(\"HOSTNAME\")";

  static final String RELAY =
      """
      package com.acme;

      import java.time.Duration;
      import java.util.List;
      import java.util.Properties;
      import org.apache.kafka.clients.consumer.ConsumerRecords;
      import org.apache.kafka.clients.consumer.KafkaConsumer;
      import org.apache.kafka.clients.producer.KafkaProducer;
      import org.apache.kafka.clients.producer.ProducerRecord;

      public final class Relay {
        public static void main(String[] args) throws Exception {
          Properties input = new Properties();
          input.load(Relay.class.getResourceAsStream("/consumer.properties"));
          Properties output = new Properties();
          output.put("transactional.id", "relay-" + System.getenv("HOSTNAME"));
          try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(input);
              KafkaProducer<String, String> producer = new KafkaProducer<>(output)) {
            producer.initTransactions();
            consumer.subscribe(List.of("orders"));
            while (true) {
              ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(1));
              producer.beginTransaction();
              orders.forEach(o -> producer.send(new ProducerRecord<>("shipments", o.value())));
              producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
              producer.commitTransaction();
            }
          }
        }
      }
      """;

  static final String CONSUMER =
      """
      group.id=relay
      enable.auto.commit=true
      isolation.level=read_committed
      bootstrap.servers=kafka:9092
      key.deserializer=org.apache.kafka.common.serialization.StringDeserializer
      value.deserializer=org.apache.kafka.common.serialization.StringDeserializer
      """;

  static SampleProject in(Path root) throws IOException {
    SampleProject project = new SampleProject(root);
    write(
        project.pom(),
        "<project><modelVersion>4.0.0</modelVersion><groupId>com.acme</groupId>"
            + "<artifactId>relay</artifactId><version>1</version></project>");
    write(project.relay(), RELAY);
    write(project.consumer(), CONSUMER);
    return project;
  }

  static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  Path pom() {
    return root.resolve("pom.xml");
  }

  Path relay() {
    return root.resolve("src/main/java/com/acme/Relay.java");
  }

  Path consumer() {
    return root.resolve("src/main/resources/consumer.properties");
  }

  Path settings() {
    return root.resolve(".eoslint.yml");
  }
}

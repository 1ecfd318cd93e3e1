package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;

/** A project whose producer is set up in a jar, which lies outside of it. */
record StarterProject(ScratchProject project, Path jar) {

  static final String MAIN = "orders/src/main/java/com/shop/orders/Orders.java";
  static final String IN_JAR = "orders/shop-kafka-1.2.jar!/com/shop/kafka/Clients.java";

  private static final Map<String, String> SOURCES =
      Map.of(
          "KafkaProducer.java",
          """
          package org.apache.kafka.clients.producer;

          public class KafkaProducer<K, V> {
            public KafkaProducer(java.util.Properties settings) {}
            public void initTransactions() {}
          }
          """,
          "Clients.java",
          """
          package com.shop.kafka;

          import java.util.Properties;
          import org.apache.kafka.clients.producer.KafkaProducer;

          public class Clients {
            public static KafkaProducer<String, String> open() {
              Properties settings = new Properties();
              settings.put("transactional.id", "shop-tx");
              settings.put("acks", "1");
              KafkaProducer<String, String> producer = new KafkaProducer<>(settings);
              producer.initTransactions();
              return producer;
            }
          }
          """);

  static StarterProject create(Path folder) throws IOException {
    ScratchProject project = new ScratchProject(folder.toRealPath().resolve("shop"));
    project.write(".eoslint.yml", "");
    project.write(
        "orders/pom.xml",
        """
        <project>
          <groupId>com.shop</groupId><artifactId>orders</artifactId><version>1</version>
          <dependencies>
            <dependency><groupId>com.shop</groupId><artifactId>shop-kafka</artifactId></dependency>
          </dependencies>
        </project>
        """);
    project.write(
        MAIN,
        """
        package com.shop.orders;

        import com.shop.kafka.Clients;
        import org.apache.kafka.clients.producer.KafkaProducer;
        import org.apache.kafka.clients.producer.ProducerRecord;

        class Orders {
          public static void main(String[] args) {
            KafkaProducer<String, String> producer = Clients.open();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", args[0]));
            producer.commitTransaction();
          }
        }
        """);
    return new StarterProject(project, compile(folder.toRealPath().resolve("machine jars")));
  }

  private static Path compile(Path folder) throws IOException {
    for (Map.Entry<String, String> source : SOURCES.entrySet()) {
      new SampleFolder(folder).write(source.getKey(), source.getValue());
    }
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-g",
                    "-proc:none",
                    "--release=17",
                    "-d",
                    folder.toString(),
                    folder.resolve("KafkaProducer.java").toString(),
                    folder.resolve("Clients.java").toString()))
        .isZero();
    Path jar = folder.resolve("shop-kafka-1.2.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry("com/shop/kafka/Clients.class"));
      Files.copy(folder.resolve("com/shop/kafka/Clients.class"), out);
    }
    return jar;
  }

  String option() {
    return "--classpath=" + jar;
  }
}

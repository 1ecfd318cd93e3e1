package com.example.lockers;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.net.URI;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.glassfish.jersey.jdkhttp.JdkHttpServerFactory;
import org.glassfish.jersey.server.ResourceConfig;

@Path("rentals")
public class Rentals {
  private final KafkaProducer<String, String> producer;

  public Rentals() {
    Properties settings = new Properties();
    settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "lockers-" + System.getenv("HOSTNAME"));
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
  }

  @POST
  public void rent(String locker) {
    producer.beginTransaction(); // expect: transactional-producer-shared-across-threads (error)
    try {
      producer.send(new ProducerRecord<>("lockers-rented", locker, locker));
      producer.commitTransaction();
    } catch (ProducerFencedException | InvalidProducerEpochException | TimeoutException e) {
      System.exit(1);
    } catch (KafkaException e) {
      producer.abortTransaction();
      throw e;
    }
  }

  public static void main(String[] args) {
    ResourceConfig resources = new ResourceConfig().register(new Rentals());
    JdkHttpServerFactory.createHttpServer(URI.create("http://localhost:8080/"), resources);
  }
}

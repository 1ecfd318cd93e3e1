import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.*;

public class TariffImport {
  public static void main(String[] args) {
    publish("zones", List.of("north", "south"));
    publishPrices();
  }

  static void publish(String topic, List<String> values) {
    Producer<String, String> first = connect();
    first.initTransactions();
    first.beginTransaction(); // expect: transaction-not-completed
    values.forEach(value -> first.send(new ProducerRecord<>(topic, value)));
    first.commitTransaction();
  }

  static void publishPrices() {
    Producer<String, String> second = connect();
    second.initTransactions();
    second.beginTransaction(); // expect: transaction-not-completed
    second.send(new ProducerRecord<>("prices", "1.20"));
    second.commitTransaction();
    second.close();
  }

  static Producer<String, String> connect() {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", System.getenv("BROKERS"));
    settings.put("transactional.id", "tariff-import"); // expect: hardcoded-transactional-id
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }
}

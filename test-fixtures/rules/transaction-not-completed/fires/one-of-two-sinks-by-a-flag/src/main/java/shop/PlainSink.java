package shop;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class PlainSink implements Sink {
  private final Producer<String, String> producer;

  PlainSink() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  public void open() {}

  public void put(String order) {
    producer.send(new ProducerRecord<>("receipts", order)); // expect: unchecked-send (info)
  }
}

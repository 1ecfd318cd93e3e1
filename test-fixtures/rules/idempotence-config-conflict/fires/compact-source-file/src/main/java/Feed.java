import org.apache.kafka.clients.producer.*;

final String acks = "1";

void main() throws Exception {
  enum Topic { PRICES }
  var config = new Properties();
  config.put("bootstrap.servers", "kafka:9092");
  config.put("enable.idempotence", "true");
  config.put("acks", acks); // expect: idempotence-config-conflict (error)
  try (var producer = new KafkaProducer<String, String>(config)) {
    var _ = producer.send(new ProducerRecord<>(Topic.PRICES.name(), "42")).get();
  }
}

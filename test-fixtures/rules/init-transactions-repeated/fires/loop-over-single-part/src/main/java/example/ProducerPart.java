package example;

import org.apache.kafka.clients.producer.KafkaProducer;

class ProducerPart implements Part {
  private final KafkaProducer<String, String> producer;

  ProducerPart(KafkaProducer<String, String> producer) {
    this.producer = producer;
  }

  @Override
  public void start() {
    producer.initTransactions(); // expect: init-transactions-repeated (unproven)
  }
}

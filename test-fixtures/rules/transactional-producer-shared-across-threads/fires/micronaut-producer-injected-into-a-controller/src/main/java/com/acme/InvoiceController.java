package com.acme;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Post;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

@Controller("/invoices")
class InvoiceController {

  private final Producer<String, String> producer;

  InvoiceController(
      @KafkaClient(id = "invoices", transactionalId = "invoices-${HOSTNAME}")
          Producer<String, String> producer) {
    this.producer = producer;
  }

  @Post("/{id}")
  void submit(String id, @Body String invoice) {
    producer.beginTransaction(); // expect: transactional-producer-shared-across-threads (error), transaction-not-completed
    producer.send(new ProducerRecord<>("invoices", id, invoice));
    producer.commitTransaction();
  }
}

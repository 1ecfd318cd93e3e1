package com.acme;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.Topic;

// expect: transactional-id-shared-in-process (error)
@KafkaClient(id = "invoices", transactionalId = "invoices-${HOSTNAME}")
interface InvoiceClient {

  @Topic("invoices")
  void send(@KafkaKey String id, String invoice);

  @Topic("invoice-copies")
  void copy(@KafkaKey String id, String invoice);
}

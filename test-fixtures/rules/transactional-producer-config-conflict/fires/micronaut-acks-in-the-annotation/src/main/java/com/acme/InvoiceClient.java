package com.acme;

import io.micronaut.configuration.kafka.annotation.KafkaClient;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.Topic;

@KafkaClient(
    transactionalId = "invoices-${HOSTNAME}",
    // expect: transactional-producer-config-conflict (error)
    acks = KafkaClient.Acknowledge.ONE)
interface InvoiceClient {

  @Topic("invoices")
  void send(@KafkaKey String id, String invoice);
}

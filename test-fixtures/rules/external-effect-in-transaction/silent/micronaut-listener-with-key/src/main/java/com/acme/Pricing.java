package com.acme;

import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Property;
import io.micronaut.messaging.annotation.SendTo;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;

@KafkaListener(
    groupId = "pricing",
    offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION,
    producerTransactionalId = "pricing-${HOSTNAME}",
    isolation = IsolationLevel.READ_COMMITTED,
    errorStrategy = @ErrorStrategy(value = ErrorStrategyValue.RETRY_ON_ERROR, retryCount = Integer.MAX_VALUE),
    properties = @Property(name = ConsumerConfig.MAX_POLL_RECORDS_CONFIG, value = "1"))
class Pricing {

  private final HttpClient http = HttpClient.newHttpClient();

  @Topic("orders")
  @SendTo("priced-orders")
  String price(@KafkaKey String id, String order) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://payments.example.com/charges"))
            .header("Idempotency-Key", id)
            .POST(HttpRequest.BodyPublishers.ofString(order))
            .build();
    http.send(request, HttpResponse.BodyHandlers.discarding()); // expect: failure-skipped-then-committed
    return order + ";priced";
  }
}

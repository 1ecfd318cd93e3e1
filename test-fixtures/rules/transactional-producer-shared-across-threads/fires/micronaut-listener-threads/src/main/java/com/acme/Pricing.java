package com.acme;

import io.micronaut.configuration.kafka.annotation.ErrorStrategy;
import io.micronaut.configuration.kafka.annotation.ErrorStrategyValue;
import io.micronaut.configuration.kafka.annotation.KafkaKey;
import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Property;
import io.micronaut.messaging.annotation.SendTo;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.IsolationLevel;

@KafkaListener(
    groupId = "pricing",
    offsetStrategy = OffsetStrategy.SEND_TO_TRANSACTION,
    producerTransactionalId = "pricing-${HOSTNAME}",
    isolation = IsolationLevel.READ_COMMITTED,
    errorStrategy = @ErrorStrategy(value = ErrorStrategyValue.RETRY_ON_ERROR, retryCount = Integer.MAX_VALUE),
    properties = @Property(name = ConsumerConfig.MAX_POLL_RECORDS_CONFIG, value = "1"),
    // expect: transactional-producer-shared-across-threads (error)
    threads = 4)
class Pricing {

  @Topic("orders")
  @SendTo("priced-orders")
  String price(@KafkaKey String id, String order) {
    return order + ";priced";
  }
}

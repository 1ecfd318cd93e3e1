package com.acme.billing;

import org.apache.kafka.clients.consumer.ConsumerRecord;

public sealed interface Command {
  record Charge(ConsumerRecord<String, String> item) implements Command {}

  record Refund(ConsumerRecord<String, String> item) implements Command {}

  static Command of(ConsumerRecord<String, String> record) {
    return Long.parseLong(record.value()) >= 0 ? new Charge(record) : new Refund(record);
  }
}

package dev.eoslint.drills;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A record for the application to consume. */
record Input(@Nullable Object key, @Nullable Object value, List<Header> headers) {
  /** Without a partition, the producer chooses one. */
  ProducerRecord<Object, Object> to(String topic, @Nullable Integer partition) {
    return new ProducerRecord<>(topic, partition, key, value, headers);
  }
}

package dev.eoslint.drills;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What the application has written to Kafka during a drill. */
public final class DrillResult {
  private final Optional<List<ConsumerRecord<Object, Object>>> output;

  DrillResult(Optional<List<ConsumerRecord<Object, Object>>> output) {
    this.output = output;
  }

  /**
   * Returns the committed records of the output topic, by partition and offset.
   *
   * @throws IllegalStateException if the drill names no output topic
   */
  public List<ConsumerRecord<Object, Object>> output() {
    return output.orElseThrow(
        () -> new IllegalStateException("The drill needs outputTopic() to read the output."));
  }

  /** Returns the values of the {@link #output}: strings, unless a deserializer is set. */
  public List<Object> outputValues() {
    return output().stream().map(ConsumerRecord::value).toList();
  }
}

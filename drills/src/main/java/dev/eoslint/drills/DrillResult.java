package dev.eoslint.drills;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What the application has written to Kafka during a drill, and what the drill left untested. */
@Api
public final class DrillResult {
  private final Optional<List<ConsumerRecord<Object, Object>>> output;
  private final List<String> caveats;

  DrillResult(Optional<List<ConsumerRecord<Object, Object>>> output, List<String> caveats) {
    this.output = output;
    this.caveats = caveats;
  }

  /**
   * Returns the accepted caveats that apply to this drill, each with the way to test what it leaves
   * out.
   */
  @Api
  public List<String> caveats() {
    return caveats;
  }

  @Override
  public String toString() {
    return "DrillResult[output=%s, caveats=%s]"
        .formatted(output.map(records -> records.size() + " records").orElse("not read"), caveats);
  }

  /**
   * Returns the committed records of the output topic, by partition and offset.
   *
   * @throws IllegalStateException if the drill names no output topic
   */
  @Api
  public List<ConsumerRecord<Object, Object>> output() {
    return output.orElseThrow(
        () -> new IllegalStateException("The drill needs outputTopic() to read the output."));
  }

  /** Returns the values of the {@link #output}: strings, unless a deserializer is set. */
  @Api
  public List<Object> outputValues() {
    return output().stream().map(ConsumerRecord::value).toList();
  }
}

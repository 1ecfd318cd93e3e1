package com.example.fleet;

import java.time.Duration;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;

class LatestPosition implements Processor<String, String, String, String> {
  private KeyValueStore<String, String> latest;
  private ProcessorContext<String, String> context;

  @Override
  public void init(ProcessorContext<String, String> context) {
    this.context = context;
    this.latest = context.getStateStore("latest");
    context.schedule(Duration.ofMinutes(1), PunctuationType.WALL_CLOCK_TIME, this::emit);
  }

  @Override
  public void process(Record<String, String> position) {
    latest.put(position.key(), position.value());
  }

  private void emit(long now) {
    try (KeyValueIterator<String, String> all = latest.all()) {
      while (all.hasNext()) {
        KeyValue<String, String> entry = all.next();
        context.forward(new Record<>(entry.key, entry.value, now));
        latest.delete(entry.key);
      }
    }
  }
}

package com.example.fleet;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;

class LatestPosition implements Processor<String, String, String, String> {
  private final Map<String, String> latest = new HashMap<>();
  private ProcessorContext<String, String> context;

  @Override
  public void init(ProcessorContext<String, String> context) {
    this.context = context;
    context.schedule(Duration.ofMinutes(1), PunctuationType.WALL_CLOCK_TIME, this::emit);
  }

  @Override
  public void process(Record<String, String> position) {
    latest.put(position.key(), position.value());
  }

  private void emit(long now) {
    latest.forEach((van, position) -> context.forward(new Record<>(van, position, now)));
    latest.clear();
  }
}

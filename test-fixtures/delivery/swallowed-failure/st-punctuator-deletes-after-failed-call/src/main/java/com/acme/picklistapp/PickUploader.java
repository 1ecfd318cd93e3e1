package com.acme.picklistapp;

import java.io.IOException;
import java.time.Duration;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class PickUploader implements Processor<String, String, Void, Void> {
  private static final Logger log = LoggerFactory.getLogger(PickUploader.class);
  private final WarehouseApi warehouse = new WarehouseApi();
  private ProcessorContext<Void, Void> context;
  private KeyValueStore<String, String> pending;

  @Override
  public void init(ProcessorContext<Void, Void> context) {
    this.context = context;
    pending = context.getStateStore("picks");
    context.schedule(Duration.ofSeconds(20), PunctuationType.WALL_CLOCK_TIME, this::drain);
  }

  @Override
  public void process(Record<String, String> record) {
    String earlier = pending.get(record.key());
    pending.put(record.key(), earlier == null ? record.value() : earlier + "," + record.value());
  }

  private void drain(long now) {
    try (KeyValueIterator<String, String> entries = pending.all()) {
      while (entries.hasNext()) {
        KeyValue<String, String> entry = entries.next();
        try {
          warehouse.upload(entry.key + "-" + entry.value.hashCode(), entry.value);
        } catch (IOException e) {
          log.error("Upload of {} failed", entry.key, e);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return;
        }
        pending.delete(entry.key);
      }
    }
  }
}

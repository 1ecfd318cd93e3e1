package com.acme.pallets;

import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

public class PalletTotals implements Processor<String, String, String, String> {
  private KeyValueStore<String, String> latest;

  @Override
  public void init(ProcessorContext<String, String> context) {
    latest = context.getStateStore("latest");
    context.schedule(Duration.ofMinutes(1), PunctuationType.WALL_CLOCK_TIME, now -> {
      try (var rows = latest.all()) {
        while (rows.hasNext()) {
          var row = rows.next();
          context.forward(new Record<>(row.key, row.value, now));
        }
      }
    });
  }

  @Override
  public void process(Record<String, String> pallet) {
    latest.put(pallet.key(), pallet.value());
  }

  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "pallet-totals");
    settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
    settings.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 3);
    Topology topology = new Topology();
    topology.addSource("in", "pallets");
    topology.addProcessor("totals", PalletTotals::new, "in");
    topology.addStateStore(
        Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("latest"), Serdes.String(), Serdes.String()), "totals");
    topology.addSink("out", "pallet-totals", "totals");
    new KafkaStreams(topology, settings).start();
  }
}

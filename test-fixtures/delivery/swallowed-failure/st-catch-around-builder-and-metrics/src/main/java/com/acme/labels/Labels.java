package com.acme.labels;

import com.vendor.platform.Drafts;
import com.vendor.platform.Label;
import com.vendor.platform.Logger;
import com.vendor.platform.ServiceMetricsRegistry;
import com.vendor.platform.Trace;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

public class Labels {
  private static final Logger LOG = Logger.getLogger("labels");

  static List<Label> label(String parcel) {
    try {
      ServiceMetricsRegistry.register("parcels", parcel);
      var trace = new Trace.Builder().parcel(parcel).station(parcel);
      LOG.debugContext(parcel, trace);
      return List.of(Drafts.blank(Label.class).setParcel(parcel).build());
    } catch (Exception e) {
      e.printStackTrace();
      return List.of();
    }
  }

  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "labels");
    settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    StreamsBuilder builder = new StreamsBuilder();
    builder.<String, String>stream("parcels").flatMapValues(Labels::label).to("labels");
    new KafkaStreams(builder.build(), settings).start();
  }
}

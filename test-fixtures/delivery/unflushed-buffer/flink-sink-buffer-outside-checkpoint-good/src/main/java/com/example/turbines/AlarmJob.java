package com.example.turbines;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.connector.kafka.source.enumerator.initializer.OffsetsInitializer;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class AlarmJob {
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
    env.enableCheckpointing(30_000);
    KafkaSource<String> alarms = KafkaSource.<String>builder()
        .setBootstrapServers("kafka:9092")
        .setTopics("turbine-alarms")
        .setGroupId("alarm-history")
        .setStartingOffsets(OffsetsInitializer.earliest())
        .setProperty("isolation.level", "read_committed")
        .setValueOnlyDeserializer(new SimpleStringSchema())
        .build();
    env.fromSource(alarms, WatermarkStrategy.noWatermarks(), "alarms").uid("alarms").addSink(new AlarmSink(args[0])).uid("history");
    env.execute("alarm-history");
  }
}

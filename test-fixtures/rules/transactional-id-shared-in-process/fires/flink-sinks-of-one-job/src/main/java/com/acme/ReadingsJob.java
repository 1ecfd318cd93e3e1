package com.acme;

import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class ReadingsJob {
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
    env.enableCheckpointing(10_000);
    KafkaSource<String> source =
        KafkaSource.<String>builder()
            .setBootstrapServers("kafka:9092")
            .setTopics("raw-readings")
            .setGroupId("meters")
            .setProperty("isolation.level", "read_committed")
            .setValueOnlyDeserializer(new SimpleStringSchema())
            .build();
    KafkaSink<String> sink =
        KafkaSink.<String>builder()
            .setBootstrapServers("kafka:9092")
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix("meter-readings")
            .setProperty("transaction.timeout.ms", "900000")
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic("readings")
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .build();
    KafkaSink<String> audit =
        KafkaSink.<String>builder()
            .setBootstrapServers("kafka:9092")
            .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
            .setTransactionalIdPrefix("meter-readings") // expect: transactional-id-shared-in-process (error)
            .setProperty("transaction.timeout.ms", "900000")
            .setRecordSerializer(
                KafkaRecordSerializationSchema.builder()
                    .setTopic("audit")
                    .setValueSerializationSchema(new SimpleStringSchema())
                    .build())
            .build();
    DataStream<String> readings = env.fromSource(source, WatermarkStrategy.noWatermarks(), "raw");
    readings.sinkTo(sink);
    readings.sinkTo(audit);
    env.execute();
  }
}

package com.acme;

import java.time.Duration;
import java.util.Properties;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer;
import org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer;

public class ReadingsJob {
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
    env.enableCheckpointing(Duration.ofMinutes(5).toMillis());
    Properties kafka = new Properties();
    kafka.put("bootstrap.servers", "kafka:9092");
    kafka.put("group.id", "meters");
    kafka.put("isolation.level", "read_committed");
    kafka.put("transaction.timeout.ms", 10 * 1000); // expect: transaction-expires-before-checkpoint (error)
    FlinkKafkaProducer<String> producer =
        new FlinkKafkaProducer<>("readings", new SimpleStringSchema(), kafka, null,
            FlinkKafkaProducer.Semantic.EXACTLY_ONCE, 5);
    env.addSource(new FlinkKafkaConsumer<>("raw-readings", new SimpleStringSchema(), kafka))
        .addSink(producer);
    env.execute();
  }
}

package com.acme;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichMapFunction;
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
    DataStream<String> readings = env.fromSource(source, WatermarkStrategy.noWatermarks(), "raw");
    readings.map(new Bill()).name("bill").sinkTo(sink);
    env.execute();
  }

  static class Bill extends RichMapFunction<String, String> {
    private transient HttpClient http;

    @Override
    public void open(OpenContext context) {
      http = HttpClient.newHttpClient();
    }

    @Override
    public String map(String reading) throws Exception {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://billing.acme.com/charges"))
              .header("Idempotency-Key", reading)
              .POST(HttpRequest.BodyPublishers.ofString(reading))
              .build();
      HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() >= 300) {
        throw new IllegalStateException("Refused");
      }
      return answer.body();
    }
  }
}

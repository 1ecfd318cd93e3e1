package weir;

import java.util.regex.Pattern;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

public class Gauges {
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment job = StreamExecutionEnvironment.getExecutionEnvironment();
    job.enableCheckpointing(5_000);
    job.fromElements("high", "low").sinkTo(KafkaSink.<String>builder()
        .setBootstrapServers("kafka:9092")
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix("gauges")
        .setProperty("transaction.timeout.ms", "600000")
        .setRecordSerializer(KafkaRecordSerializationSchema.<String>builder()
            .setTopicSelector((String level) -> "levels-" + level.length())
            .build())
        .build());
    KafkaSource<String> levels = KafkaSource.<String>builder()
        .setBootstrapServers("kafka:9092")
        .setGroupId("gauges")
        .setTopicPattern(Pattern.compile("levels-.*"))
        .build();
    job.fromSource(levels, WatermarkStrategy.noWatermarks(), "levels").print();
    job.execute();
  }
}

import java.util.Properties;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer;
import org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer;

public class GateJob {
  public static void main(String[] args) throws Exception {
    Properties reading = new Properties();
    reading.put("bootstrap.servers", "kafka:9092");
    reading.put("group.id", "gates");
    reading.put("enable.auto.commit", "true");
    StreamExecutionEnvironment job = StreamExecutionEnvironment.getExecutionEnvironment();
    job.addSource(new FlinkKafkaConsumer<>("scans", new SimpleStringSchema(), reading))
        .addSink(new FlinkKafkaProducer<>("kafka:9092", "entries", new SimpleStringSchema()));
    job.execute();
  }
}

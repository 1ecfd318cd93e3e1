package example;

import com.example.platform.RecordReader;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.web.client.RestTemplate;

public class Fines {
  private final RestTemplate court = new RestTemplate();

  public void drain(RecordReader reader) {
    for (ConsumerRecord<String, String> record : reader.next()) {
      if (record.value() == null) {
        continue;
      }
      court.postForEntity("https://court.example/fines", record.value(), Void.class);
    }
  }
}

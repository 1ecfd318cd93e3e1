package example;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.web.client.RestTemplate;

public class Trail implements RecordInterceptor<String, String> {
  private final RestTemplate court = new RestTemplate();

  @Override
  public ConsumerRecord<String, String> intercept(
      ConsumerRecord<String, String> record, Consumer<String, String> consumer) {
    announce(record);
    return record;
  }

  void announce(ConsumerRecord<String, String> record) {
    court.postForEntity("https://court.example/seen", record.key(), Void.class);
  }
}

package example;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.web.client.RestTemplate;

public class Fines implements MessageListener<String, String> {
  private final RestTemplate court = new RestTemplate();

  @Override
  public void onMessage(ConsumerRecord<String, String> record) {
    court.postForEntity("https://court.example/fines", record.value(), Void.class);
  }
}

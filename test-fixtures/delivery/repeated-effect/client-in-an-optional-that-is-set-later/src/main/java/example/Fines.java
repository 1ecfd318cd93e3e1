package example;

import java.util.Optional;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
public class Fines {
  private volatile Optional<RestTemplate> client = Optional.empty();

  public void connect(RestTemplate connected) {
    client = Optional.of(connected);
  }

  @KafkaListener(topics = "fines", groupId = "court")
  public void forward(String fine) {
    client.ifPresent(
        court -> court.postForEntity("https://court.example/fines", fine, Void.class));
  }
}

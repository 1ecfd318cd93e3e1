package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
public class Fines {
  private enum State {
    STARTING,
    ACTIVE
  }

  private final RestTemplate court = new RestTemplate();
  private volatile State state = State.STARTING;

  public void open() {
    state = State.ACTIVE;
  }

  @KafkaListener(topics = "fines", groupId = "court")
  public void forward(String fine) {
    if (state == State.ACTIVE) {
      court.postForEntity("https://court.example/fines", fine, Void.class);
    }
  }
}

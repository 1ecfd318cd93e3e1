package example.ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class TripListener {
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips")
  public void onTrip(String trip) throws Exception {
    kafka.send("tickets", trip).get();
  }
}

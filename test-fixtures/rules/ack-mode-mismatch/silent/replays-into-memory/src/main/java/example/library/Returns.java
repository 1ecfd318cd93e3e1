package example.library;

import java.util.ArrayList;
import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final List<String> seen = new ArrayList<>();

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    seen.add(id);
  }
}

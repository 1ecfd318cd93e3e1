package example;

import com.example.platform.TenantScoped;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
public class Fines extends TenantScoped {
  private final RestTemplate court = new RestTemplate();

  @KafkaListener(topics = "fines", groupId = "court")
  public void forward(String fine) {
    execute("city", () -> court.postForEntity("https://court.example/fines", fine, Void.class));
  }
}

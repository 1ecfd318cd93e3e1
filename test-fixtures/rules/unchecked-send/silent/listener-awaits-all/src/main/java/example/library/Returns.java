package example.library;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  public void onReturns(List<String> ids) {
    List<CompletableFuture<?>> sent = new ArrayList<>();
    for (String id : ids) {
      sent.add(kafka.send("loans-closed", id));
    }
    sent.forEach(CompletableFuture::join);
  }
}

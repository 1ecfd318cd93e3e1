package dev.eoslint.proofs.beans;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class SendInTask implements Consumer<String> {
  private final KafkaTemplate<String, String> kafka;

  SendInTask(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @Transactional
  @Override
  public void accept(String id) {
    CompletableFuture.runAsync(() -> kafka.sendDefault(id)).join();
  }
}

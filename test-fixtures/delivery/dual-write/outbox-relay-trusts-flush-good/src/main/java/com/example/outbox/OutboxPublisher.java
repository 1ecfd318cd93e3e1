package com.example.outbox;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.SendResult;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class OutboxPublisher {
  private final OutboxRepository outbox;
  private final KafkaTemplate<String, String> kafka;

  @Transactional
  @Scheduled(fixedDelayString = "PT1S")
  public void publishPending() {
    List<OutboxEvent> pending = outbox.findTop200ByPublishedAtIsNullOrderByIdAsc();
    List<CompletableFuture<SendResult<String, String>>> sends = new ArrayList<>();
    for (OutboxEvent event : pending) {
      sends.add(kafka.send("booking-events", event.getAggregateId(), event.getPayload()));
    }
    kafka.flush();
    sends.forEach(CompletableFuture::join);
    pending.forEach(OutboxEvent::markPublished);
    outbox.saveAll(pending);
  }
}

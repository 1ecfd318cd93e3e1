package com.example.outbox;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.core.KafkaTemplate;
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
    for (OutboxEvent event : pending) {
      kafka.send("booking-events", event.getAggregateId(), event.getPayload());
    }
    kafka.flush();
    pending.forEach(OutboxEvent::markPublished);
    outbox.saveAll(pending);
  }
}

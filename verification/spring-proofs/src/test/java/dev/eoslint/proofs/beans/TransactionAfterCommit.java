package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

@Service
public class TransactionAfterCommit implements Consumer<String> {
  private final KafkaTemplate<String, String> kafka;
  private final ApplicationEventPublisher events;

  TransactionAfterCommit(KafkaTemplate<String, String> kafka, ApplicationEventPublisher events) {
    this.kafka = kafka;
    this.events = events;
  }

  @Transactional
  @Override
  public void accept(String id) {
    events.publishEvent(id);
  }

  @TransactionalEventListener
  public void afterCommit(String id) {
    kafka.executeInTransaction(tx -> tx.sendDefault(id));
  }
}

package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

@Component
public class Receipts {
  private final ReceiptRepository receipts;

  Receipts(ReceiptRepository receipts) {
    this.receipts = receipts;
  }

  @KafkaListener(topics = "payments", groupId = "billing")
  @Transactional
  public void on(String id) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            receipts.saveAndFlush(new Receipt(id, 1));
          }
        });
  }
}

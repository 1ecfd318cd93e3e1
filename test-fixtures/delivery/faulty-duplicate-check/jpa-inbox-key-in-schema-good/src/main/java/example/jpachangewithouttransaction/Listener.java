package example.jpachangewithouttransaction;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class Listener {
  private final ProcessedEventRepository processed;
  private final AccountRepository accounts;
  @KafkaListener(topics = "jpa-change-without-transaction.in")
  @org.springframework.transaction.annotation.Transactional
  public void on(Payment p) {
    if (processed.existsByEventId(p.eventId())) {
      return;
    }
    Account a = accounts.findById(p.accountId()).orElseThrow();
    a.setBalance(a.getBalance() + p.cents());
    processed.save(new ProcessedEvent(null, p.eventId()));
  }
}

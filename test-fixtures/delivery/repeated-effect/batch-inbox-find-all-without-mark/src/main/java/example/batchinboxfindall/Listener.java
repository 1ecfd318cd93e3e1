package example.batchinboxfindall;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class Listener {
  private final ProcessedEventRepository processed;
  private final AccountRepository accounts;
  @KafkaListener(topics = "batch-inbox-find-all.in")
  @Transactional
  public void on(List<Payment> all) {
    Set<String> seen = processed.findAllById(all.stream().map(Payment::eventId).toList()).stream().map(ProcessedEvent::getId).collect(Collectors.toCollection(HashSet::new));
    for (Payment p : all) {
      if (!seen.add(p.eventId())) {
        continue;
      }
      Account a = accounts.findById(p.accountId()).orElseThrow();
      a.setBalance(a.getBalance() + p.cents());
      accounts.save(a);
    }
  }
}

package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.domain.Pageable;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Relay {
  @Autowired Loans loans;
  @Autowired KafkaTemplate<String, String> kafka;

  @Transactional
  @Scheduled(fixedDelay = 500)
  public void relay() {
    for (Loan loan : loans.findBySentFalse(Pageable.ofSize(50)).getContent()) {
      // expect: unchecked-send
      kafka.send("loans", loan.title);
      loan.markSent();
    }
  }
}

package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;
  private final Loans loans;

  Returns(KafkaTemplate<String, String> kafka, Loans loans) {
    this.kafka = kafka;
    this.loans = loans;
  }

  @Scheduled(fixedDelay = 500)
  public void relay() {
    for (Loan loan : loans.findTop50ByClosedFalse()) {
      kafka.executeInTransaction(
          tx -> {
            tx.send("loans-closed", loan.getId());
            loan.close();
            // expect: database-commit-in-transaction
            return loans.save(loan);
          });
    }
  }
}

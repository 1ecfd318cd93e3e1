package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final KafkaTemplate<String, String> kafka;
  private final Loans loans;

  Returns(KafkaTemplate<String, String> kafka, Loans loans) {
    this.kafka = kafka;
    this.loans = loans;
  }

  // expect: transaction-manager-mismatch
  @Transactional
  public void close(String id) {
    Loan loan = loans.findById(id).orElseThrow();
    loan.close();
    kafka.send("loans-closed", id); // expect: dual-write (info)
  }
}

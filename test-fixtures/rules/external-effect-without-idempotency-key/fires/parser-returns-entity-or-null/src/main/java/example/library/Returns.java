package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired Loans loans;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String title) {
    Loan loan = parse(title);
    if (loan != null) {
      // expect: external-effect-without-idempotency-key
      loans.save(loan);
    }
  }

  private Loan parse(String title) {
    return title.isBlank() ? null : new Loan(title);
  }
}

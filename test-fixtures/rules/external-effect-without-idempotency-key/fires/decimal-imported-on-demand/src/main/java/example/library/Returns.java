package example.library;

import java.math.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired Loans loans;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(Long id) {
    Loan loan = loans.findById(id).orElseThrow();
    loan.setFee(loan.getFee().add(BigDecimal.ONE));
    // expect: external-effect-without-idempotency-key
    loans.save(loan);
  }
}

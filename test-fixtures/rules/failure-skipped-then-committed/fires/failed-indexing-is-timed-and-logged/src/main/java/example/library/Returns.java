package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired Loans loans;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(Loan loan) {
    long start = System.nanoTime();
    try {
      loans.save(loan);
      // expect: failure-skipped-then-committed
    } catch (Exception e) {
      long elapsed = System.nanoTime() - start;
      System.err.println("Failed after " + elapsed);
    }
  }
}

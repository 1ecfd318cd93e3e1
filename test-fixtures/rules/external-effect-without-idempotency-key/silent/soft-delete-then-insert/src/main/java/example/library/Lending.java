package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Lending {
  @Autowired private Loans loans;

  @KafkaListener(topics = "requests")
  @Transactional
  public void lend(String book) {
    loans.retire(book);
    loans.save(new Loan(null, book));
  }
}

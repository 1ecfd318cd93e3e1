package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Lending {
  @Autowired private Loans loans;

  @KafkaListener(topics = "requests")
  public void lend(String book) {
    loans.deleteByBook(book);
    loans.save(new Loan(null, book));
  }
}

package example.library;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Lending {
  @Autowired private Loans loans;

  @KafkaListener(topics = "requests")
  public void lend(List<String> books) {
    for (String book : books) {
      if (book.startsWith("-")) {
        loans.deleteByBook(book);
      } else {
        // expect: external-effect-without-idempotency-key
        loans.save(new Loan(null, book));
      }
    }
  }
}

package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Lending {
  @Autowired private Loans loans;
  @Autowired private KafkaTemplate<String, String> kafka;

  @Transactional
  public void lend(String book) {
    Loan loan = loans.save(new Loan(null, book));
    if (loan.id == null) {
      throw new IllegalStateException("not saved");
    }
    // expect: dual-write
    kafka.send("loans", book);
  }
}

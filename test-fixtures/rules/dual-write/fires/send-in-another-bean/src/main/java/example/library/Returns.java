package example.library;

import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Returns {
  private final Loans loans;
  private final Ledger ledger;

  Returns(Loans loans, Ledger ledger) {
    this.loans = loans;
    this.ledger = ledger;
  }

  @Transactional
  public void close(String id) {
    Loan loan = loans.findById(id).orElseThrow();
    loan.close();
    loans.save(loan);
    ledger.announce(id);
  }
}

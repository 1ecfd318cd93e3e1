package example.library;

interface LoanStore {
  Loan save(Loan loan);
}

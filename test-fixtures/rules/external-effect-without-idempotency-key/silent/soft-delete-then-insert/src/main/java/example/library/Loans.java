package example.library;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

interface Loans extends JpaRepository<Loan, Long> {
  @Modifying
  @Query("update Loan l set l.deleted = true where l.book = :book")
  void retire(String book);
}

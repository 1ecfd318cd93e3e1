package example.library;

import java.time.Instant;
import org.springframework.data.jpa.repository.JpaRepository;

interface Loans extends JpaRepository<Loan, Long> {
  void deleteByDueBefore(Instant time);
}

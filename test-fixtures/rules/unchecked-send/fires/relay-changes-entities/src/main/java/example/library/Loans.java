package example.library;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

public interface Loans extends JpaRepository<Loan, String> {
  List<Loan> findTop50ByClosedFalse();
}

package example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Instant;

@Entity
class Loan {
  @Id @GeneratedValue Long id;
  String book;
  Instant due;

  Loan(Long id, String book) {
    this.id = id;
    this.book = book;
  }
}

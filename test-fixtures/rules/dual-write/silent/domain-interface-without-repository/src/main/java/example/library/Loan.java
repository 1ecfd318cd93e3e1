package example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Loan {
  @Id @GeneratedValue Long id;
  String book;

  Loan(Long id, String book) {
    this.id = id;
    this.book = book;
  }
}

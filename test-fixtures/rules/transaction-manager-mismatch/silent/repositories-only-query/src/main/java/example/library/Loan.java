package example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Loan {
  @Id String id;
}

package example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Loan {
  @Id private String id;
  private boolean closed;

  public String getId() {
    return id;
  }

  public void close() {
    closed = true;
  }
}

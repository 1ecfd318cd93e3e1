package example;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "receipts")
public class Receipt {
  @Id private String id;
  private long amount;

  protected Receipt() {}

  public Receipt(String id, long amount) {
    this.id = id;
    this.amount = amount;
  }
}

package example.library;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.math.*;

@Entity
class Loan {
  @Id @GeneratedValue Long id;
  BigDecimal fee;

  BigDecimal getFee() {
    return fee;
  }

  void setFee(BigDecimal fee) {
    this.fee = fee;
  }
}

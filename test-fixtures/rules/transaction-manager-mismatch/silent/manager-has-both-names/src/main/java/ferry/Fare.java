package ferry;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
class Fare {
  @Id @GeneratedValue Long id;
  @Column(unique = true) String trip;

  Fare() {}

  Fare(String trip) {
    this.trip = trip;
  }
}

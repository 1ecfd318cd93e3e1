package ferry;

import org.springframework.data.jpa.repository.JpaRepository;

interface Fares extends JpaRepository<Fare, Long> {
  boolean existsByTrip(String trip);
}

package example.depot;

import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
@RequiredArgsConstructor
public class Parcels {
  private final JdbcTemplate jdbc;

  @CircuitBreaker(name = "parcels", fallbackMethod = "fail")
  public void store(String parcel) {
    jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel);
  }

  private void fail(String parcel, Throwable failure) {
    throw new IllegalStateException(parcel, failure);
  }
}

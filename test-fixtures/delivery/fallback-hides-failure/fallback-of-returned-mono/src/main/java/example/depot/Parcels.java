package example.depot;

import io.github.resilience4j.circuitbreaker.annotation.CircuitBreaker;
import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Mono;

@Service
@RequiredArgsConstructor
public class Parcels {
  private final JdbcTemplate jdbc;

  @CircuitBreaker(name = "parcels", fallbackMethod = "skip")
  public Mono<Integer> store(String parcel) {
    return Mono.fromCallable(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel));
  }

  Mono<Integer> skip(Throwable failure) {
    return Mono.empty();
  }
}

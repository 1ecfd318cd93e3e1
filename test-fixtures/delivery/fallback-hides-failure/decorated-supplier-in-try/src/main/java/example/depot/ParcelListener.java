package example.depot;

import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.vavr.control.Try;
import java.util.function.Supplier;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class ParcelListener {
  private final JdbcTemplate jdbc;
  private final CircuitBreaker breaker;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    Supplier<Integer> store =
        CircuitBreaker.decorateSupplier(breaker, () -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel));
    Try.ofSupplier(store).onFailure(failure -> log.warn("Could not store {}", parcel));
  }
}

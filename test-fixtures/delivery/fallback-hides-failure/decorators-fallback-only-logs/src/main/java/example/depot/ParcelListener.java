package example.depot;

import io.github.resilience4j.decorators.Decorators;
import io.github.resilience4j.retry.Retry;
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
  private final Retry retry;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    Supplier<Integer> store =
        Decorators.ofSupplier(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel))
            .withRetry(retry)
            .withFallback(failure -> {
              log.warn("Could not store {}", parcel);
              return 0;
            })
            .decorate();
    store.get();
  }
}

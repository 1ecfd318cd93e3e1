package example.depot;

import io.github.resilience4j.ratelimiter.RateLimiter;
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
  private final RateLimiter limiter;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    if (!limiter.acquirePermission()) {
      throw new IllegalStateException("Throttled");
    }
    jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel);
  }
}

package example.depot;

import dev.failsafe.Failsafe;
import dev.failsafe.Fallback;
import dev.failsafe.RetryPolicy;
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

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    Failsafe.with(Fallback.ofException(event -> new IllegalStateException()), RetryPolicy.ofDefaults())
        .run(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel));
  }
}

package example.depot;

import dev.failsafe.FailsafeExecutor;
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
  private final FailsafeExecutor<Object> failsafe;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    failsafe.run(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel));
  }
}

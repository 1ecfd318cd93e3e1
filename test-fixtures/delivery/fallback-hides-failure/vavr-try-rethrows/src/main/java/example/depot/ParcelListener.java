package example.depot;

import io.vavr.control.Try;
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
    Try.of(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel))
        .onFailure(failure -> log.warn("Could not store {}", parcel))
        .get();
  }
}

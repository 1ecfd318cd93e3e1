package example.depot;

import io.vavr.control.Try;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Slf4j
@Component
@RequiredArgsConstructor
public class ParcelListener {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "parcels")
  public void onParcel(String parcel) {
    Try.run(() -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel))
        .onFailure(failure -> kafka.send("parcels.DLT", parcel).join());
  }
}

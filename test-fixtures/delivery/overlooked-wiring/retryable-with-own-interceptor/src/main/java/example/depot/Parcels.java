package example.depot;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.retry.annotation.Retryable;
import org.springframework.stereotype.Service;

@Service
@RequiredArgsConstructor
public class Parcels {
  private final JdbcTemplate jdbc;

  @Retryable(interceptor = "retries")
  public void store(String parcel) {
    jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel);
  }
}

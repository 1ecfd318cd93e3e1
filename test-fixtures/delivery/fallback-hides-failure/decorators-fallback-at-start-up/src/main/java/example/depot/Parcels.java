package example.depot;

import io.github.resilience4j.decorators.Decorators;
import java.util.function.Function;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

@Service
public class Parcels {
  private final Function<String, Integer> insert;

  public Parcels(JdbcTemplate jdbc) {
    insert =
        Decorators.ofFunction((String parcel) -> jdbc.update("INSERT INTO parcels (id) VALUES (?) ON CONFLICT (id) DO NOTHING", parcel))
            .withFallback(failure -> 0)
            .decorate();
  }

  public void store(String parcel) {
    insert.apply(parcel);
  }
}

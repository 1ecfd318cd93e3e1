package ferry;

import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
public class Fares {
  public record Booking(String eventId, long cents) {}

  private final RestClient http = RestClient.create("https://fares.example.com");

  public void charge(Booking booking) {
    http.post()
        .uri("/charges")
        .header("Idempotency-Key", booking.eventId())
        .body(booking)
        .retrieve()
        .toBodilessEntity();
  }

  public String priceOf(String route) {
    return http.get().uri("/prices/{route}", route).retrieve().body(String.class);
  }
}

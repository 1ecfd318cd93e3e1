package ferry;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;

@ApplicationScoped
public class Bookings {
  @Channel("tickets")
  Emitter<String> tickets;

  public CompletionStage<Void> issue(String booking) {
    return tickets.send(booking); // expect: send-outside-transaction (error)
  }
}

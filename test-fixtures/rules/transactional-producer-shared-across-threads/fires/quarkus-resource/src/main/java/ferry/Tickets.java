package ferry;

import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Channel;

@Path("/tickets")
public class Tickets {
  @Channel("tickets")
  KafkaTransactions<String> tickets;

  @POST
  public Uni<Void> issue(List<String> bookings) {
    return tickets.withTransaction( // expect: transactional-producer-shared-across-threads (error)
        emitter -> {
          bookings.forEach(emitter::send);
          return Uni.createFrom().voidItem();
        });
  }
}

package ferry;

import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.annotations.Blocking;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

@ApplicationScoped
public class Bookings {
  @Channel("tickets")
  KafkaTransactions<String> tickets;

  @Incoming("bookings")
  @Blocking(ordered = false)
  public Uni<Void> issue(Message<String> booking) {
    return tickets.withTransactionAndAck( // expect: transactional-producer-shared-across-threads (error)
        booking,
        emitter -> {
          emitter.send(booking.getPayload().strip());
          return Uni.createFrom().voidItem();
        });
  }
}

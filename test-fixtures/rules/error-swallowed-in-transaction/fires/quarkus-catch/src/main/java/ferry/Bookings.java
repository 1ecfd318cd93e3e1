package ferry;

import io.quarkus.logging.Log;
import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

@ApplicationScoped
public class Bookings {
  @Channel("tickets")
  KafkaTransactions<String> tickets;
  @Inject Ledger ledger;

  @Incoming("bookings")
  public Uni<Void> issue(Message<String> booking) {
    return tickets.withTransactionAndAck(
        booking,
        emitter -> {
          try {
            emitter.send(booking.getPayload());
            ledger.book(booking.getPayload()); // expect: external-effect-in-transaction
          } catch (RuntimeException e) { // expect: error-swallowed-in-transaction
            Log.errorf(e, "Booking failed");
          }
          return Uni.createFrom().voidItem();
        });
  }
}

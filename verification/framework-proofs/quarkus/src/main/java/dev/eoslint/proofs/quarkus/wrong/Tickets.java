package dev.eoslint.proofs.quarkus.wrong;

import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;

/** Issues a ticket for each booking in a transaction, which aborts once. */
@ApplicationScoped
class Tickets {
  private final KafkaTransactions<String> tickets;
  private final AtomicBoolean failed = new AtomicBoolean();

  Tickets(@Channel("wrong-tickets") KafkaTransactions<String> tickets) {
    this.tickets = tickets;
  }

  @Incoming("wrong-bookings")
  Uni<Void> issue(String booking) {
    return tickets
        .withTransaction(emitter -> {
          emitter.send(booking);
          return check(booking);
        })
        .onFailure()
        .recoverWithNull();
  }

  private Uni<Void> check(String booking) {
    return booking.equals("flaky") && !failed.getAndSet(true)
        ? Uni.createFrom().failure(new IllegalStateException("The seat map is down."))
        : Uni.createFrom().voidItem();
  }
}

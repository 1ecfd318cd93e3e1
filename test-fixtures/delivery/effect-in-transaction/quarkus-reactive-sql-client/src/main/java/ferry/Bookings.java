package ferry;

import io.smallrye.mutiny.Uni;
import io.smallrye.reactive.messaging.kafka.transactions.KafkaTransactions;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Tuple;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;

@ApplicationScoped
public class Bookings {
  private static final String TAKE_SEAT = "UPDATE ferry SET taken = taken + 1 WHERE name = $1";

  @Inject Pool pool;

  @Channel("tickets")
  KafkaTransactions<String> tickets;

  @Incoming("bookings")
  public Uni<Void> book(Message<String> booking) {
    return tickets.withTransactionAndAck(
        booking,
        emitter -> {
          emitter.send(booking.getPayload());
          return pool.preparedQuery(TAKE_SEAT).execute(Tuple.of(booking.getPayload())).replaceWithVoid();
        });
  }
}

package dev.eoslint.proofs.quarkus.fixed;

import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Publishes the stops of a route. The lookup for the route {@code slow} never ends. */
@ApplicationScoped
class Stops {
  @Incoming("fixed-routes")
  @Outgoing("fixed-stops")
  Multi<Message<String>> stops(Message<String> route) {
    return lookUp(route.getPayload()).map(route::withPayload);
  }

  private static Multi<String> lookUp(String route) {
    return route.equals("slow") ? Multi.createFrom().nothing() : Multi.createFrom().item(route);
  }
}

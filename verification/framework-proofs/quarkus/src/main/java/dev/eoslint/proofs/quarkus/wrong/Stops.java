package dev.eoslint.proofs.quarkus.wrong;

import io.smallrye.mutiny.Multi;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Outgoing;

/** Publishes the stops of a route. The lookup for the route {@code slow} never ends. */
@ApplicationScoped
class Stops {
  @Incoming("wrong-routes")
  @Outgoing("wrong-stops")
  Multi<String> stops(String route) {
    return lookUp(route);
  }

  private static Multi<String> lookUp(String route) {
    return route.equals("slow") ? Multi.createFrom().nothing() : Multi.createFrom().item(route);
  }
}
